// The npm tarball, installed in an empty folder outside the checkout. LOCKSTEP_TARBALL is its path,
// and LOCKSTEP_CLI is the `lockstep` command whose results it has to match.
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import { expect, test } from '@playwright/test';
import { serve } from '../serve.mjs';
import { snippets } from '../snippets.mjs';

const inCheckout = (path) => fileURLToPath(new URL(`../../../${path}`, import.meta.url));
const lesson = (id) => inCheckout(`www/lessons/${id}.scn`);
const POISON = lesson('05-1-poison-message');
const [EXAMPLE] = snippets('javascript-api', 'js');

let root, project;

const spawn = (command, args, options) =>
  spawnSync(command, args, { cwd: project, encoding: 'utf8', maxBuffer: Infinity, ...options });

function succeed(command, args, options) {
  const { status, stdout, stderr } = spawn(command, args, options);
  expect(status, `${stderr}${stdout?.slice(0, 4_000)}`).toBe(0);
  return stdout;
}

/** Runs `script(api, argument)` in a Node.js process in the project and returns its result. */
function inNode(script, argument) {
  const program = `import * as api from 'lockstep-js';
    console.log(JSON.stringify(await (${script})(api, ${JSON.stringify(argument)})));`;
  writeFileSync(join(project, 'script.mjs'), program);
  return JSON.parse(succeed(process.execPath, ['script.mjs']));
}

const cli = (...args) => spawn(process.env.LOCKSTEP_CLI, [...args, '--json']).stdout.trim().split('\n').map((line) => JSON.parse(line));
const report = (...args) => cli(...args)[0].files[0];
const factsOf = (file) => cli('trace', file).filter((line) => 'fact' in line);
const read = (file) => readFileSync(file, 'utf8');

function typeCheck(name, source) {
  writeFileSync(join(project, name), source);
  const tsc = inCheckout('tests/e2e/node_modules/typescript/bin/tsc');
  return succeed(process.execPath, [tsc, '--strict', '--noEmit', '--module', 'nodenext', '--target', 'es2022', name]);
}

test.beforeAll(() => {
  // The layout that the documented command assumes: the project beside a checkout.
  root = mkdtempSync(join(tmpdir(), 'lockstep-package-'));
  project = join(root, 'project');
  const tarballs = join(root, 'lockstep/target/npm');
  for (const folder of [project, tarballs]) mkdirSync(folder, { recursive: true });
  copyFileSync(process.env.LOCKSTEP_TARBALL, join(tarballs, basename(process.env.LOCKSTEP_TARBALL)));
  writeFileSync(join(project, 'package.json'), '{}');
  const install = snippets('javascript-api', 'sh').find((command) => command.startsWith('npm install'));
  const offline = { npm_config_offline: 'true', npm_config_audit: 'false', npm_config_cache: join(root, 'cache') };
  succeed(install.trim(), [], { shell: true, env: { ...process.env, ...offline } });
});

test.afterAll(() => rmSync(root, { recursive: true, force: true }));

test('the documented example prints the documented output and passes tsc --strict', () => {
  writeFileSync(join(project, 'example.mjs'), EXAMPLE);
  // Playwright makes its child processes print in colour.
  expect(stripVTControlCharacters(succeed(process.execPath, ['example.mjs']))).toBe(snippets('javascript-api', 'text')[0]);
  typeCheck('example.mts', EXAMPLE);
});

test('a program written against the last release type-checks and gets the recorded results', async () => {
  const released = (name) => new URL(`released/${name}`, import.meta.url);
  const { program } = await import(released('program.mjs').href);
  const recorded = JSON.parse(read(released('results.json')));
  expect(inNode(program)).toMatchObject(recorded);

  const declarations = read(released('lockstep.d.ts'));
  writeFileSync(join(project, 'released.d.mts'), declarations);
  const types = [...declarations.matchAll(/^export (?:interface|class) (\w+)/gm)].map(([, name]) => name);
  typeCheck('compatible.mts', `import * as current from 'lockstep-js';
    import type * as released from './released.mjs';
    export const api: typeof released = current;
    ${types.map((name) => `export const as${name} = (value: current.${name}): released.${name} => value;`).join('\n')}`);
});

test('the manifest is exported, as bundlers expect', () => {
  expect(succeed(process.execPath, ['--print', "require('lockstep-js/package.json').name"])).toBe('lockstep-js\n');
});

test('facts and violations are those of the command line, for a lesson and the compatibility scenarios', () => {
  const folder = inCheckout('tests/data/compat/scenarios');
  const files = [POISON, ...readdirSync(folder).filter((name) => name.endsWith('.scn')).map((name) => join(folder, name))];
  const runs = inNode(async ({ load }, sources) => {
    const all = await Promise.all(sources.map(load));
    all.forEach((run) => run.seek(Infinity));
    return all.map((run) => ({ facts: run.facts(), violations: run.state().violations }));
  }, files.map(read));
  expect(runs[0].facts.length).toBeGreaterThan(100);
  files.forEach((file, index) => {
    const lines = cli('trace', file);
    const having = (key) => lines.filter((line) => key in line);
    expect(runs[index], file).toEqual({ facts: having('fact'), violations: having('violation') });
  });
});

test('check, explain, summary and diagnose give the results of the command line, in the declared types', () => {
  const results = inNode(async ({ load }, sources) => {
    const [run, unordered] = await Promise.all(sources.map(load));
    run.seek(5_000);
    run.apply('c2 crashes');
    run.seek(12_000);
    unordered.seek(Infinity);
    return {
      source: run.source,
      check: run.check(),
      summary: run.summary(),
      diagnose: [run.diagnose(), unordered.diagnose()],
      explain: [run.explain('B2'), run.explain('lock q1', 'billing')],
      state: [run.state(), unordered.state()],
    };
  }, [POISON, lesson('03-1-demo-concurrent')].map(read));
  writeFileSync(join(project, 'changed.scn'), results.source);
  const { result, warnings } = report('check', 'changed.scn');
  expect(result.failures).not.toEqual([]);
  expect(results.check).toEqual({ ...result, warnings });
  expect(results.summary).toEqual(report('summary', 'changed.scn').result);
  expect(results.diagnose[0]).toEqual(report('diagnose', 'changed.scn', '--guarantees').result);
  const explain = (...words) => report('explain', 'changed.scn', '--at', '12s', ...words).result;
  expect(results.explain).toEqual([explain('B2'), explain('lock', 'q1', '--in', 'billing')]);

  // In an object literal, tsc reports a missing, a mistyped and an undeclared field.
  typeCheck('results.mts', `import type * as api from 'lockstep-js';
    export const results: {
      source: string, check: api.CheckResult, summary: api.Summary,
      diagnose: api.Diagnosis[], explain: api.ExplainResult[], state: api.State[],
    } = ${JSON.stringify(results, null, 1)};`);
});

test('errors have a code and a position, and leave the simulation usable', () => {
  const source = read(POISON);
  const invalid = source.replace('c1 in billing', 'c1 in biling').replace('C1..C6 stored', 'C1..C6 stroed');
  const { loading, codes, hasStepped } = inNode(async ({ load, LockstepError }, [source, invalid]) => {
    const caught = async (call) => {
      try {
        await call();
      } catch (error) {
        return error instanceof LockstepError ? { ...error, message: error.message } : String(error);
      }
    };
    const [run, freed] = [await load(source), await load(source)];
    freed.free();
    freed.free();
    const calls = [
      () => load(), () => run.seek('5s'), () => run.seek(NaN), () => run.facts(-1), () => run.apply(null),
      () => run.explain('A1', {}), () => run.explain('A1'), () => freed.step(),
    ];
    const errors = await Promise.all(calls.map(caught));
    return { loading: await caught(() => load(invalid)), codes: errors.map((error) => error?.code), hasStepped: run.step() };
  }, [source, invalid]);
  writeFileSync(join(project, 'invalid.scn'), invalid);
  const { errors } = report('check', 'invalid.scn');
  const [{ text, ...first }] = errors;
  expect(errors.length).toBeGreaterThan(1);
  expect(loading).toEqual({ ...first, errors, name: 'LockstepError', message: `${first.line}:${first.column}: ${text}` });
  expect(codes).toEqual([...Array(6).fill('invalid-argument'), 'unknown-subject', 'freed']);
  expect(hasStepped).toBe(true);
});

test('the package runs in a browser, and loads again after a failed download', async ({ page }) => {
  const pages = { '/': snippets('javascript-api', 'html')[0], '/empty': '' };
  const server = await serve((path) => pages[path] ?? readFileSync(join(project, path)));
  try {
    await page.goto(server.url);
    await expect(page.locator('output')).toHaveText('4 queues');

    await page.goto(`${server.url}empty`);
    await page.route('**/*.wasm', (route) => route.fulfill({ status: 503 }), { times: 1 });
    const result = await page.evaluate(async (source) => {
      const { load } = await import('./node_modules/lockstep-js/browser.js');
      const { code } = await load(source).catch((error) => error);
      const run = await load(source);
      while (run.step());
      return { code, facts: run.facts() };
    }, read(POISON));
    expect(result).toEqual({ code: 'wasm-unavailable', facts: factsOf(POISON) });
  } finally {
    server.close();
  }
});
