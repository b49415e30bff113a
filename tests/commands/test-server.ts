import { existsSync } from 'node:fs'
import { Refusal } from '#lib/cli/command/refusal'
import { runCommand } from '#lib/cli/command/steps'
import { ensureBuild, ensurePrismaClient } from '#lib/cli/serve/build'
import { installWithApt } from '#tests/commands/testing/debian'
import { vitest } from '#tests/commands/testing/suites'
import { clearSiteSettings, newTally, printSummary } from '#tests/commands/testing/tally'

// npm run test:server: runs `setup` on two new Debian systems with systemd and Caddy, each in a container without a network.

await runCommand(async (lifecycle) => {
  if (process.getuid?.() !== 0 || !existsSync('/etc/debian_version'))
    throw new Refusal('These tests need root on Debian.')
  clearSiteSettings()
  if (!['/usr/sbin/debootstrap', '/usr/bin/systemd-nspawn'].every(existsSync)) {
    const apt = await installWithApt(['debootstrap', 'systemd-container'])
    if (apt && apt.code !== 0) throw new Refusal(apt.output)
  }
  await lifecycle.open(ensurePrismaClient)
  await lifecycle.open(ensureBuild)
  const tally = newTally()
  await lifecycle.open(() => tally.run('setup on Debian', () => vitest('server')))
  process.exitCode = printSummary(tally) ? 0 : 1
})
