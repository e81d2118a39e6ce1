-- The last delivery that the instance had to run alone; see lone-jobs.sql.
alter table goethe.instances add column lone_id bigint;
