-- `due_letters` walks the default dead-letter topics, however their events have arrived.
create index letter_topics on goethe.topics (topic) where right(topic, 13) = '/dead-letters';
