/** The result of one check of `setup` or `doctor`. For a problem, `text` says what to do. */
export type Finding = { status: 'fine' | 'problem' | 'unknown'; text: string }

export const fine = (text: string): Finding => ({ status: 'fine', text })
export const problem = (text: string): Finding => ({ status: 'problem', text })
export const unknown = (text: string): Finding => ({ status: 'unknown', text })

const labels = { fine: 'Fine', problem: 'Problem', unknown: 'Couldn’t check' }

/** Prints the findings by name, and returns whether one is a problem. A check that throws is reported as not checked. */
export async function printFindings(checks: Record<string, Finding | Promise<Finding>>): Promise<boolean> {
  const findings = await Promise.all(
    Object.entries(checks).map(async ([name, check]) => ({
      name,
      ...(await Promise.resolve(check).catch((error: Error) => unknown(error.message))),
    })),
  )
  for (const { name, status, text } of findings) console.log(`${labels[status].padEnd(15)} ${name}: ${text}`)
  return findings.some(({ status }) => status === 'problem')
}
