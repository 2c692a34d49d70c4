// Tests the built site in a browser. Usage: node check.js CHROMIUM SITE SCREENSHOTS
const fs = require("node:fs");
const http = require("node:http");
const path = require("node:path");
const {chromium} = require("playwright-core");

const [browserPath, site, screenshots] = process.argv.slice(2);

const DEVICES = {
  desktop: {viewport: {width: 1400, height: 900}},
  phone: {viewport: {width: 390, height: 844}, isMobile: true, hasTouch: true},
};
// The page that must be among the first three results of each search.
const SEARCHES = {
  failover: "resilience.html",
  Valkey: "versions.html",
  JWT: "plans-and-quotas.html",
  restore: "backup.html",
  IPv6: "networking.html",
};
const SAMPLE_PAGES = ["index.html", "api-rediscluster.html", "performance.html", "javadoc/index.html"];
// GitHub Pages serves a project's site below a path.
const PREFIX = "/redtier/";
const TYPES = {".html": "text/html", ".js": "text/javascript", ".css": "text/css", ".json": "application/json", ".svg": "image/svg+xml"};

const counts = {passed: 0, failed: 0};

function report(ok, message) {
  counts[ok ? "passed" : "failed"]++;
  console.log(`  ${ok ? "ok  " : "FAIL"} ${message}`);
}

function serve() {
  const server = http.createServer((request, response) => {
    const url = new URL(request.url, "http://localhost").pathname;
    fs.readFile(path.join(site, url.slice(PREFIX.length)), (error, body) => {
      const found = !error && url.startsWith(PREFIX);
      response.writeHead(found ? 200 : 404, {"Content-Type": TYPES[path.extname(url)] ?? "application/octet-stream"});
      response.end(found ? body : "");
    });
  });
  return new Promise(resolve => server.listen(0, "127.0.0.1", () => resolve(server)));
}

function pagesWith(text) {
  return fs.readdirSync(site).filter(name => name.endsWith(".html") && fs.readFileSync(path.join(site, name), "utf8").includes(text));
}

function screenshot(target, device, name) {
  return target.screenshot({path: path.join(screenshots, `${device}-${name.replace(".html", "").replace("/", "-")}.png`)});
}

async function checkWidth(page, device, name) {
  const width = await page.evaluate(() => document.documentElement.scrollWidth);
  report(width <= DEVICES[device].viewport.width, `${device}: ${name} is ${width} px wide`);
}

async function checkDiagrams(page, device, name) {
  await page.goto(name);
  await page.waitForFunction(() => !document.querySelector(".diagram:not([data-state])"));
  for (const [index, diagram] of (await page.locator(".diagram").all()).entries()) {
    const rendered = await diagram.evaluate(element => element.querySelector("svg")?.getBoundingClientRect().height > 20);
    report(rendered, `${device}: diagram ${index + 1} of ${name} renders`);
    await diagram.evaluate(element => element.scrollIntoView({block: "center"}));
    await screenshot(page, device, `diagram-${name}-${index + 1}`);
  }
  await checkWidth(page, device, name);
}

async function checkSearch(page, device, term, expected) {
  const input = page.locator(".md-search__input");
  const results = page.locator(".md-search-result__item > a");
  await input.fill("");
  await input.press("End");
  await results.first().waitFor({state: "detached"});
  await input.fill(term);
  await input.press("End");
  await page.locator(".md-search-result__meta", {hasText: "matching"}).waitFor({state: "attached"});
  const found = await results.evaluateAll(links => links.slice(0, 3).map(link => link.pathname.split("/").pop()));
  report(found.includes(expected), `${device}: the search for ${term} should find ${expected}, and starts with ${found.join(", ")}`);
  await screenshot(page, device, `search-${term}`);
}

async function checkDevice(browser, device, baseURL) {
  const context = await browser.newContext({...DEVICES[device], baseURL, reducedMotion: "reduce"});
  context.setDefaultTimeout(60_000);
  await context.route(url => url.origin !== new URL(baseURL).origin, route => {
    // With DOCS_REPOSITORY, the theme asks GitHub for the number of stars, and works without an answer.
    if (!route.request().url().startsWith("https://api.github.com/")) report(false, `${device}: the site loads ${route.request().url()}`);
    return route.abort();
  });
  const page = await context.newPage();
  page.on("pageerror", error => report(false, `${device}: ${page.url()}: ${error.message}`));
  page.on("response", response => {
    if (response.status() >= 400 && !response.url().endsWith("/favicon.ico")) report(false, `${device}: ${response.url()} is missing`);
  });

  const withDiagrams = pagesWith('class="diagram"');
  report(withDiagrams.length > 0, `${device}: ${withDiagrams.length} pages have diagrams`);
  for (const name of withDiagrams) await checkDiagrams(page, device, name);

  const [withWarning] = pagesWith('class="admonition warning"');
  report(withWarning !== undefined && pagesWith("[!WARNING]\n").length === 0, `${device}: warnings are boxes`);
  if (withWarning) {
    await page.goto(withWarning);
    await page.locator(".admonition.warning").first().evaluate(element => element.scrollIntoView({block: "center"}));
    await screenshot(page, device, "warning");
  }

  for (const name of SAMPLE_PAGES) {
    await page.goto(name);
    if (!name.startsWith("javadoc/")) await checkWidth(page, device, name);
    await screenshot(page, device, name);
  }

  await page.goto("index.html");
  await page.click(DEVICES[device].isMobile ? '.md-header__button[for="__search"]' : ".md-search__input");
  for (const [term, expected] of Object.entries(SEARCHES)) await checkSearch(page, device, term, expected);
  await context.close();
}

async function main() {
  fs.rmSync(screenshots, {recursive: true, force: true});
  const server = await serve();
  const browser = await chromium.launch({executablePath: browserPath, args: ["--no-proxy-server", "--disable-quic"]});
  try {
    for (const device of Object.keys(DEVICES)) await checkDevice(browser, device, `http://127.0.0.1:${server.address().port}${PREFIX}`);
  } finally {
    await browser.close();
    server.close();
  }
  console.log(`The screenshots are in ${screenshots}.\n${counts.passed} passed, ${counts.failed} failed`);
  process.exitCode = counts.failed === 0 ? 0 : 1;
}

main().catch(error => {
  console.error(error);
  process.exit(1);
});
