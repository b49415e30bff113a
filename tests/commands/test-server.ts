import { existsSync, rmSync } from 'node:fs'
import { Refusal } from '#lib/cli/command/refusal'
import { runCommand } from '#lib/cli/command/steps'
import { ensureBuild, ensurePrismaClient } from '#lib/cli/serve/build'
import { installWithApt } from '#tests/commands/testing/debian'
import { vitest } from '#tests/commands/testing/suites'
import { clearSiteSettings, newTally, printSummary } from '#tests/commands/testing/tally'

// npm run test:server [-- FILE...]: runs `deploy` and `setup` on new Debian systems, each in a container without a network.

await runCommand(async (lifecycle) => {
  if (process.getuid?.() !== 0 || !existsSync('/etc/debian_version'))
    throw new Refusal('These tests need root on Debian.')
  clearSiteSettings()
  if (!['/usr/sbin/debootstrap', '/usr/bin/systemd-nspawn', '/usr/bin/ssh'].every(existsSync)) {
    const apt = await installWithApt(['debootstrap', 'systemd-container', 'openssh-client'])
    if (apt && apt.code !== 0) throw new Refusal(apt.output)
  }
  await lifecycle.open(ensurePrismaClient)
  await lifecycle.open(ensureBuild)
  rmSync('tests/.results/server.log', { force: true })
  const tally = newTally()
  await lifecycle.open(() =>
    tally.run('deploy and setup on Debian', () =>
      vitest('server', { projects: ['server'], files: process.argv.slice(2) }),
    ),
  )
  process.exitCode = printSummary(tally) ? 0 : 1
})
