// The buttons. Each shows its result below itself.

import {at} from './elements.js';
import {outcome} from './words.js';

const LONGEST_RUN_MS = 60_000;
const buttons = [...document.querySelectorAll('[data-trouble]')];

/** @param {string[]} allowed the simulations that the shop offers */
export function offerSimulations(allowed) {
  at('no-troubles').hidden = allowed.length > 0;
  buttons.forEach(button => { button.parentElement.hidden = !allowed.includes(button.dataset.trouble); });
}

/**
 * @param {string} trouble
 * @returns {Promise<import('./words.js').Line[]>}
 */
async function simulate(trouble) {
  try {
    const response = await fetch(`admin/trouble/${trouble}`, {method: 'POST', signal: AbortSignal.timeout(LONGEST_RUN_MS)});
    const answer = await response.json();
    return response.ok ? outcome(trouble, answer) : [{title: answer.title, text: answer.detail, bad: true}];
  } catch (failure) {
    return [{title: 'The shop did not answer', text: failure.message, bad: true}];
  }
}

/** @param {import('./words.js').Line} line */
function paragraph({title, text, bad = false}) {
  const made = document.createElement('p');
  made.append(Object.assign(document.createElement('strong'), {textContent: title}), text);
  made.classList.toggle('bad', bad);
  return made;
}

/**
 * @param {HTMLButtonElement} button
 * @param {import('./words.js').Line[]} lines
 */
function show(button, lines) {
  const place = button.parentElement.querySelector('.outcome');
  place.replaceChildren(...lines.map(paragraph));
  // Not if the user has scrolled elsewhere meanwhile.
  const {top, bottom} = button.getBoundingClientRect();
  if (bottom > 0 && top < innerHeight) place.scrollIntoView({block: 'nearest'});
}

/** @param {HTMLButtonElement} button */
async function run(button) {
  if (button.ariaDisabled === 'true') return;
  buttons.forEach(each => { each.ariaDisabled = 'true'; });
  show(button, [{title: 'Running…', text: ''}]);
  show(button, await simulate(button.dataset.trouble));
  buttons.forEach(each => { each.ariaDisabled = 'false'; });
}

buttons.forEach(button => button.addEventListener('click', () => run(button)));
