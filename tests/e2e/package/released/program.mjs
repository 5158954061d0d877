// A program written against commit ea6b0ea6. That release's type declarations and the program's
// results are beside it.

export async function program({ load, LockstepError }) {
  const run = await load(`topic orders FIFO 2 queues
group billing reads orders orderly, handles in 400ms
producer p1
consumer c1 in billing
at 2s p1 sends A1 A2 A3
expect every message handled
`);
  const start = run.state();
  const hasStepped = run.step();
  run.seek(2_200);
  run.apply('A2 throws always');
  run.seek(5_000);
  const [{ explanations: [explanation] }, { findings: [finding], guarantees }] = [run.explain('A3', 'billing'), run.diagnose()];
  const results = {
    start,
    hasStepped,
    source: run.source,
    state: run.state(),
    fact: run.facts().find(({ fact }) => fact === 'MessageAcknowledged'),
    factCounts: [run.facts().length, run.facts(20).length],
    failures: run.check().failures.map(({ code, line, statement }) => ({ code, line, statement })),
    explanation: [explanation.subject, explanation.state, explanation.rules[0].name],
    finding: [finding.symptom, finding.code],
    guarantees: guarantees.map(({ code, guaranteed }) => [code, guaranteed]),
    errors: [],
  };
  run.seek(Infinity);
  results.end = [run.state().at_ms, run.step()];
  results.figures = run.summary().total;
  results.order = run.diagnose().order.map(({ group, verdict }) => [group, verdict]);
  for (const call of [
    () => load('topik orders'),
    () => run.apply('c2 joins biling'),
    () => run.apply('c1 resumes'),
    () => run.explain('Z9'),
    () => run.seek(-1),
    () => [run.free(), run.step()],
  ]) {
    try {
      await call();
    } catch (error) {
      const { name, code, line, column, width, errors } = error;
      results.errors.push([error instanceof LockstepError, name, code, line, column, width, errors.length]);
    }
  }

  const chain = await load(`topic orders 2 queues
group ledger reads orders orderly, max-reconsume-times 5
group notify reads orders orderly, max-reconsume-times 5
producer p1 selects by hash
consumer c1 in ledger
consumer c2 in notify
at 2s p1 sends A1
after A1 handled in ledger, p1 sends A2
expect no message dead-lettered before 1h
run until 20s
`);
  chain.seek(Infinity);
  results.limits = chain.diagnose().order.map((one) => [one.group, one.limits.map(({ code, value }) => [code, value]), one.same_as]);
  results.untested = chain.check().failures.map(({ code, warning }) => [code, warning]);
  return results;
}
