// Plain SVG: a line chart of the last minute.

const SVG = 'http://www.w3.org/2000/svg';
const LEFT = 58, TOP = 20, BOTTOM = 22;

function element(name, attributes, ...children) {
  const made = document.createElementNS(SVG, name);
  for (const [attribute, value] of Object.entries(attributes)) made.setAttribute(attribute, value);
  made.append(...children);
  return made;
}

/**
 * Returns the next round number at or above a value, so that half of it is a whole number too.
 * @param {number} value
 */
function roundUp(value) {
  const unit = 10 ** Math.floor(Math.log10(value));
  return unit * [1, 2, 3, 4, 6, 8, 10].find(factor => factor * unit >= value);
}

/**
 * Draws rates per second at the width of the place, so that text keeps its size on a phone.
 * @param {HTMLElement} place whose content it becomes
 * @param {string} label describes the chart for screen readers
 * @param {{points: {at: number, value: number}[], bad?: boolean}[]} lines have their times in seconds
 * @param {number} height in pixels
 * @param {{from: number, to: number}[]} outages are shaded
 */
export function drawLines(place, label, lines, height, outages = []) {
  const points = lines.flatMap(line => line.points);
  const now = Math.max(0, ...points.map(point => point.at));
  const span = Math.max(1, ...points.map(point => now - point.at));
  const top = roundUp(Math.max(10, ...points.map(point => point.value)));
  const width = Math.max(200, place.clientWidth), floor = height - BOTTOM;
  const x = at => Math.max(LEFT, LEFT + (width - LEFT) * (1 - (now - at) / span));
  const y = value => floor - (floor - TOP) * value / top;
  const svg = element('svg', {viewBox: `0 0 ${width} ${height}`, role: 'img', 'aria-label': label});
  for (const {from, to} of outages) {
    svg.append(element('rect', {x: x(from), y: TOP, width: x(to) - x(from), height: floor - TOP}));
  }
  if (outages.length) {
    svg.append(element('text', {x: Math.min(x(outages.at(-1).from), width - 115), y: TOP - 6}, 'Redis unavailable'));
  }
  for (const value of [0, top / 2, top]) {
    svg.append(element('line', {x1: LEFT, x2: width, y1: y(value), y2: y(value)}));
    svg.append(element('text', {x: LEFT - 6, y: y(value) + 4, 'text-anchor': 'end'}, `${value.toLocaleString('en')}/s`));
  }
  svg.append(element('text', {x: LEFT, y: height - 4}, `${span} s ago`));
  svg.append(element('text', {x: width, y: height - 4, 'text-anchor': 'end'}, 'now'));
  for (const line of lines) {
    const corners = line.points.map(point => `${x(point.at).toFixed(1)},${y(point.value).toFixed(1)}`);
    svg.append(element('polyline', {points: corners.join(' '), class: line.bad ? 'bad' : ''}));
  }
  place.replaceChildren(svg);
}
