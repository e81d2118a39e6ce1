-- `trimmed_topic` must not pass the topics that have only had redactions.
create index trimmed_topics on goethe.removals (topic)
where not is_deleted and removed_id > 0 and right(topic, 13) <> '/dead-letters';

-- The number of the topic's last trim since it was deleted.
alter table goethe.removals add column last_trim bigint;
