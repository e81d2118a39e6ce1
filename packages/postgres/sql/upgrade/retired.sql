-- Only the routines of version 7 call these, in a call that runs during the upgrade to version 8.

create function goethe.pass_retention_on(letters text, before jsonb, after jsonb) returns void
language plpgsql as $$
begin
end $$;

create function goethe.last_letter_id(t goethe.topics, source text, through bigint)
returns bigint language sql stable as $$
  select t.trimmed_id
$$;

create function goethe.skips_letters_of(prefix text, topic text) returns boolean
language sql immutable as $$
  select false
$$;

create function goethe.skips_letters(topics text, topic text) returns boolean
language sql immutable as $$
  select false
$$;

create function goethe.count_skipped_letters(request jsonb) returns jsonb language sql stable as $$
  select null::jsonb
$$;

create function goethe.weight_of_trim(request jsonb) returns numeric language sql immutable as $$
  select 1.0
$$;
