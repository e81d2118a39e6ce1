-- Leaves out only the dead letters that a prefix covers without naming their topic; see
-- matching.sql.
alter type goethe.search add attribute skips_letters boolean;
