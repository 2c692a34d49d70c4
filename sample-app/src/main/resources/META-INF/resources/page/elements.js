// Changes only what differs, so that a selection survives. What comes from elsewhere becomes text, never markup.

import {whole} from './words.js';

/** @type {(id: string) => HTMLElement} */
export const at = id => document.getElementById(id);

/**
 * @param {HTMLElement} element
 * @param {string} text
 * @param {boolean} bad marks it as a warning
 */
export function write(element, text, bad = false) {
  if (element.textContent !== text) element.textContent = text;
  element.classList.toggle('bad', bad);
}

/**
 * Fills the body of a table. The first cell names its row.
 * @param {string} id
 * @param {(string | number | {number: number, bad: boolean})[][]} rows
 */
export function fill(id, rows) {
  const body = at(id), wanted = rows.length ? rows : [['None yet']];
  while (body.rows.length > wanted.length) body.deleteRow(-1);
  wanted.forEach((cells, index) => {
    const row = body.rows[index] ?? body.insertRow();
    if (!row.cells.length) row.append(Object.assign(document.createElement('th'), {scope: 'row'}));
    while (row.cells.length > cells.length) row.deleteCell(-1);
    cells.forEach((cell, column) => {
      const element = row.cells[column] ?? row.insertCell(), value = cell.number ?? cell;
      write(element, typeof value === 'number' ? whole(value) : value, cell.bad);
      element.classList.toggle('number', typeof value === 'number');
    });
  });
}
