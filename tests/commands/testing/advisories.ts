import { root } from '#lib/cli/command/data-folder'
import { runChildProgram } from '#lib/cli/command/run'
import type { Count } from '#tests/commands/testing/suites'

/** The counts in the output of `npm audit --json`; null if the registry could not provide them. */
export function readAudit(output: string): { high: number; critical: number } | null {
  try {
    const { high, critical } = JSON.parse(output).metadata.vulnerabilities
    return typeof high === 'number' && typeof critical === 'number' ? { high, critical } : null
  } catch {
    return null
  }
}

/** An advisory is only a warning, because it can appear without any change of the code. The workflow `audit` fails on it. */
export function countAudit(output: string): Count {
  const found = readAudit(output)
  if (!found) {
    const tests = [{ name: 'npm audit', ms: 0, skipped: 'needs a registry that reports security advisories' }]
    return { passed: 0, failed: 0, skipped: 1, tests }
  }

  const { high, critical } = found
  if (high + critical === 0) return { passed: 1, failed: 0, skipped: 0 }

  const warning = `The packages have security advisories: ${high} high, ${critical} critical. Run npm audit to see them.`
  return { passed: 0, failed: 0, skipped: 0, warning }
}

/** Asks the registry for high and critical advisories about the dependencies. */
export async function advisories(): Promise<Count> {
  const args = ['audit', '--json', '--audit-level=high', '--prefix', root]
  const { output } = await runChildProgram('npm', args, { timeoutMs: 30_000 })

  return countAudit(output)
}
