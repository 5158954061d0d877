// A program written against commit c08e6805, with the calls and fields that it added. It is frozen,
// as are that release's type declarations and the program's results beside it.

export async function program({ load }) {
  const finished = async (statements) => {
    const run = await load(`topic orders FIFO 1 queue
group billing reads orders orderly, handles in 400ms
producer p1
consumer c1 in billing
at 2s p1 sends A1 A2 A3 every 100ms
${statements}
`);
    run.seek(Infinity);
    return run;
  };
  const isText = (value) => typeof value === 'string' && value !== '';

  const { text, ...summary } = (await finished('run until 10s')).summary();
  const { findings, symptoms } = (await finished('at 2s A2 fails always\nrun until 70s')).diagnose();
  const finding = findings.find(({ code }) => code === 'poison-message');
  const remedy = finding.remedies.find(({ code }) => code === 'retry-limit');
  const broadcast = await finished('message-model of billing is broadcasting\nat 1s A3 fails always');
  const replicated = await finished(`model 4.9
set brokerRole SYNC_MASTER
add slave s1 of broker
at 5s s1 stops
at 6s p1 sends A4
at 8s broker loses its disk
run until 20s`);
  const valuesOf = (field) => [...new Set(replicated.facts().flatMap((fact) => fact[field] ?? []))];
  return {
    summary,
    hasTexts: [text, finding.title, remedy.text, remedy.snippet, remedy.trade_off, remedy.change].map(isText),
    hasChecks: Array.isArray(finding.checks),
    remedy: { recommended: remedy.recommended, effects: remedy.effects, side_effects: remedy.side_effects },
    stalls: symptoms.find(({ kind }) => kind === 'stalled').total,
    broadcast: { lag: broadcast.state().consumers[0].lag, consumer: broadcast.summary().groups[0].consumer },
    facts: { slave: valuesOf('slave'), send_status: valuesOf('send_status'), disk_lost: valuesOf('disk_lost') },
  };
}
