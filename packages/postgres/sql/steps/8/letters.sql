-- Dead letters are a part of their topic; see letter-expiry.sql. Version 7 has copied the `ageMs`
-- and `bytes` of the topic to them, and has marked the copy from a deleted topic with this `count`.
-- Such a copy is no retention of their own.
update goethe.topics letters
set retention = null, held_by = '', due_at = 0
where retention is not null
  and right(topic, 13) = '/dead-letters'
  and (retention @> '{"count": 9007199254740990}'
    or retention = (
      select retention - 'count'
      from (
        select topic, retention from goethe.topics
        union all
        select topic, retention from goethe.early_retentions) source
      where source.topic = left(letters.topic, -13)
      limit 1));
