// node chart.mjs WITHOUT WITH
// Prints an SVG chart of two result files of sale.mjs.
import {readFileSync} from 'node:fs';

const [plain, cached] = process.argv.slice(2).map(file => JSON.parse(readFileSync(file, 'utf8')));
const [LEFT, RIGHT, TOP, BOTTOM] = [52, 630, 66, 262];
const seconds = cached.perSecond.length;
const highest = Math.ceil(1.1 * Math.max(...cached.perSecond, ...plain.perSecond) / 100) * 100;

const x = second => Math.round(LEFT + (RIGHT - LEFT) * second / seconds);
const y = rate => Math.round(BOTTOM - (BOTTOM - TOP) * rate / highest);
const steps = (end, step) => Array.from({length: end / step + 1}, (_, index) => index * step);

/**
 * @param {{perSecond: number[], percent: number}} run
 * @param {string} name
 * @param {string} color
 * @returns {string} a line with its label
 */
function series(run, name, color) {
  const points = run.perSecond.map((rate, second) => `${x(second + 0.5)},${y(rate)}`).join(' ');
  const end = y(run.perSecond.at(-1));
  return `<polyline points="${points}" fill="none" stroke="${color}" stroke-width="2.5" stroke-linejoin="round"/>
<text x="${RIGHT + 8}" y="${end - 4}" fill="${color}" font-weight="bold">${name}</text>
<text x="${RIGHT + 8}" y="${end + 12}" fill="${color}">${Math.floor(run.percent)}% of requests</text>`;
}

const [from, to] = cached.switchover.map(x);
console.log(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 780 300" width="780" height="300" role="img" font-family="sans-serif" font-size="13" fill="#444">
<title>Successful requests per second in a sale, without and with Redtier</title>
<rect width="780" height="300" fill="#fff"/>
<text x="16" y="26" font-size="16" font-weight="bold" fill="#111">Successful requests per second in a sale</text>
<text x="16" y="46">${cached.offered} customers arrive per second, and the database can serve ${cached.capacity}.</text>
<rect x="${from}" y="${TOP}" width="${to - from}" height="${BOTTOM - TOP}" fill="#eee"/>
<text x="${to + 6}" y="${TOP + 16}">Redis switchover</text>
<text x="${x(1)}" y="${TOP + 16}">Cold cache</text>
${steps(highest, 100).map(rate => `<path d="M${LEFT} ${y(rate)}H${RIGHT}" stroke="#ddd"/><text x="${LEFT - 8}" y="${y(rate) + 4}" text-anchor="end">${rate}</text>`).join('\n')}
${steps(seconds, 20).map(second => `<text x="${x(second)}" y="${BOTTOM + 22}" text-anchor="middle">${second} s</text>`).join('\n')}
${series(plain, 'Without Redtier', '#b45309')}
${series(cached, 'With Redtier', '#1d4ed8')}
</svg>`);
