-- Makes each query for a product hold its connection for 160 ms without using CPU, and records when it ran.
CREATE UNLOGGED TABLE product_query (started timestamptz NOT NULL, ended timestamptz NOT NULL);

CREATE FUNCTION delay_product_query() RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
  IF current_query() LIKE 'SELECT % FROM product WHERE id = $1' THEN
    PERFORM pg_sleep(0.16);
    INSERT INTO product_query VALUES (statement_timestamp(), clock_timestamp());
  END IF;
  RETURN true;
END $$;

ALTER TABLE product RENAME TO product_row;
CREATE VIEW product AS SELECT * FROM product_row WHERE (SELECT delay_product_query());
