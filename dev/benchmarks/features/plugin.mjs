// The caller of kubectl redtier. A program that fails ends it. Usage: node plugin.mjs PLUGIN DIRECTORY
import {execFileSync} from 'node:child_process';
import {mkdirSync, readFileSync, writeFileSync} from 'node:fs';
import {add, products, serve} from './rows.mjs';

const FILES = 100;
const [plugin, directory] = process.argv.slice(2);
const example = readFileSync(new URL('../../../crds/examples/shop.yaml', import.meta.url), 'utf8');

const manifests = `${directory}/manifests`;
mkdirSync(manifests);
const files = products.slice(0, FILES).map((product, index) => {
  const file = `${manifests}/${index}.yaml`;
  writeFileSync(file, example.replaceAll('namespace: shop', `namespace: shop-${product.id}-${index}`));
  return file;
});
writeFileSync(`${directory}/kustomization.yaml`, JSON.stringify({resources: files.map((_, index) => `manifests/${index}.yaml`)}));

/** @type {(program: string, ...args: string[]) => import('./rows.mjs').Side} */
const run = (program, ...args) => () => () => execFileSync(program, args, {encoding: 'utf8', env: {...process.env, KUBECONFIG: '/dev/null'}});

add('check, 1 file / --help', run(plugin, 'check', '-f', files[0]), run(plugin, '--help'));
add(`check, ${FILES} files / kubectl kustomize`, run(plugin, 'check', '-f', manifests), run('kubectl', 'kustomize', directory));

await serve();
