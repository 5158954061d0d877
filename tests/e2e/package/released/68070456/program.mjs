// A program written against commit 68070456, with the fields that it added. It is frozen, as are
// that release's type declarations and the program's results beside it.

export async function program({ load }) {
  const finished = async (statements) => {
    const run = await load(`topic orders FIFO 1 queue
group billing reads orders orderly, handles in 400ms
producer p1 selects by hash
consumer c1 in billing
at 2s p1 sends A1 A2 A3 every 100ms
${statements}
`);
    run.seek(Infinity);
    return run;
  };
  const types = (object) => Object.fromEntries(Object.entries(object).map(([name, value]) => [name, typeof value]));

  const healthy = (await finished('run until 2m')).diagnose();
  const poisoned = await finished('at 2s A2 fails always\nrun until 30m');
  const { unconfirmed_sends, conclusive, total } = poisoned.summary();
  const { plan } = poisoned.diagnose();
  const slowSlave = await finished('model 4.9\nset brokerRole SYNC_MASTER\nadd slave s1 of broker lag 4s\nrun until 30s');
  return {
    healthy: { conclusive: healthy.conclusive, plan: healthy.plan },
    summary: { unconfirmed_sends, conclusive, account: total.account, lag: [total.broker_lag, total.peak_broker_lag] },
    plan: { code: plan.steps[0].code, fields: types(plan), step: types(plan.steps[0]), effect: types(plan.effects[0]) },
    awaitedSlaves: slowSlave.facts().some((fact) => fact.awaited_slaves === true),
  };
}
