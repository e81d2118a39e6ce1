-- `trimmed_topic` must not pass the topics that have only had redactions.
create index trimmed_topics on goethe.removals (topic)
where not is_deleted and removed_id > 0 and right(topic, 13) <> '/dead-letters';

-- The topic's latest trims; see `note_trimmed_ids`.
alter table goethe.removals add column trims bigint[];
