import type { BrowserContext } from '@playwright/test'

/**
 * Reports every violation of the Content-Security-Policy in any page of this browser, by its event: the console does not
 * show violations that a script catches, such as eval.
 */
export async function hearBreaches(context: BrowserContext, hear: (what: string) => void): Promise<void> {
  await context.exposeFunction('reportBreach', hear)
  await context.addInitScript(() => {
    document.addEventListener('securitypolicyviolation', (event) => {
      const report = (window as unknown as { reportBreach: (what: string) => void }).reportBreach
      report(`${document.location.pathname}: ${event.violatedDirective} ${event.blockedURI} ${event.sample}`)
    })
  })
}

/** Collects the errors of all pages in this browser: script errors, blocked resources, policy violations. */
export async function listenForComplaints(context: BrowserContext): Promise<string[]> {
  const complaints: string[] = []
  await hearBreaches(context, (what) => complaints.push(what))
  context.on('weberror', (error) => complaints.push(String(error.error())))
  context.on('console', (message) => {
    if (message.type() === 'error' || /Content.Security.Policy/i.test(message.text())) complaints.push(message.text())
  })
  return complaints
}
