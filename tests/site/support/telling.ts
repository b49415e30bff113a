import { limitConcurrentTransactions } from '#lib/db/limit-concurrent-transactions'
import { isProblem } from '#tests/support/roles/ask'
import { draftRows, pageRows } from '#tests/support/roles/pages'
import type { Cells, Role } from '#tests/support/roles/roles'
import { routeRows } from '#tests/support/roles/routes'
import type { Site, World } from '#tests/support/roles/world'

/** Whether a row of the routes is one that people and programs read. Streams do not end by themselves. */
export const isRead = (name: string): boolean => name.startsWith('GET ') && !name.includes('/stream/')

/** What each role gets from every page, and from everything that the API and the feeds answer, by address. */
export function readable(world: World): Record<string, Cells> {
  const gets = Object.entries(routeRows).filter(([name]) => isRead(name))
  const rows = [...Object.values(pageRows), ...draftRows, ...gets.map(([, row]) => row)]
  return Object.fromEntries(rows.map(({ at, cells }) => [at(world), cells]))
}

/**
 * Whether an address needs no search for a community's texts: the manual and the like, which have none, and links with a wrong
 * token. The 404 page does depend on the community, so `/no/such/page` isn't among these, and stands for those links.
 */
export const isFixed = (address: string): boolean =>
  /\/nonsense\b|^\/(?:help|robots\.txt|api\/(?:openapi\.json|time))\b/.test(address)

/** The addresses of these worlds at which their texts could turn up. Leaves out the local mailbox, which has everyone's emails. */
export function placesIn(...worlds: World[]): string[] {
  const addresses = worlds.flatMap((world) => Object.keys(readable(world)))
  return addresses.filter((address) => !isFixed(address) && !address.endsWith('/local/mail'))
}

/** What an address answers to a role: a status or the code of a refusal, and the text. */
export type Answer = { address: string; outcome: string; text: string }

/** What these addresses answer to a role. */
export function answersFrom(site: Site, world: World, role: Role, among: Iterable<string>): Promise<Answer[]> {
  // Compressing the pages would take a tenth of the site's time.
  const headers = { cookie: world.cookies[role], 'accept-encoding': 'identity' }
  // A few at a time: loading the code of all routes at once blocks a busy machine for longer than a connection may take.
  return Promise.all(
    [...among].map((address) =>
      limitConcurrentTransactions(async () => {
        const answer = await fetch(site.base + address, { redirect: 'manual', headers })
        const text = await answer.text()
        return { address, outcome: isProblem(answer) ? JSON.parse(text).code : String(answer.status), text }
      }),
    ),
  )
}

/** The addresses that tell a secret. Repeating a search that has the secret's whole text tells nothing. */
export function telling(answers: readonly Answer[], secret: string | RegExp): string[] {
  const tells = ({ address, text }: Answer) =>
    typeof secret === 'string' ? text.includes(secret) && !address.includes(secret) : secret.test(text)
  return answers.filter(tells).map(({ address }) => address)
}
