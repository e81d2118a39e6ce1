create table merchants (
  id text primary key,
  url text not null,
  -- The key of the signatures, in base64.
  secret text not null,
  -- Since when all attempts have failed.
  failing_since timestamptz,
  -- The time of the first event that the sender has given up. While it is set, the merchant gets
  -- only replays.
  missed_since timestamptz,
  -- The id of the latest replay's job, and that of the last event that it has sent.
  replay_job bigint,
  replayed_id bigint
);

create table orders (
  merchant text references merchants,
  number int,
  primary key (merchant, number)
);
