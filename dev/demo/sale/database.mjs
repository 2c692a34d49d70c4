// Direct access to the shop's database, past its pool. The variables PGHOST, PGUSER and PGPASSWORD select it.
import {readFile} from 'node:fs/promises';
import {createRequire} from 'node:module';

const pool = new (createRequire(import.meta.url)('pg').Pool)({max: 1, allowExitOnIdle: true});

/**
 * @param {string} sql
 * @param {...(string | number)} values
 * @returns {Promise<object[]>} the rows
 */
export async function query(sql, ...values) {
  return (await pool.query(sql, values)).rows;
}

/** @returns {Promise<void>} */
export async function slowDownProducts() {
  await query(await readFile(new URL('slow-products.sql', import.meta.url), 'utf8'));
}

/** @returns {Promise<{count: number, concurrent: number}>} the product queries since the previous call */
export async function takeProductQueries() {
  const [row] = await query(`
    WITH taken AS (DELETE FROM product_query RETURNING *),
      changes AS (SELECT started AS at, 1 AS change FROM taken UNION ALL SELECT ended, -1 FROM taken),
      levels AS (SELECT sum(change) OVER (ORDER BY at) AS running FROM changes)
    SELECT (count(*) / 2)::int AS count, coalesce(max(running), 0)::int AS concurrent FROM levels`);
  return row;
}
