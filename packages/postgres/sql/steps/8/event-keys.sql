-- Each event of a part can have its own key; see event-keys.sql.
alter type goethe.part
  -- True for all parts of such an append.
  add attribute has_keys boolean,
  -- The keys as the caller has given them. Only a transaction of the application sends them,
  -- because the error of its COMMIT must name the one that is refused.
  add attribute given_keys jsonb;
