import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { currentBuildFolder } from '#lib/cli/serve/build'
import type { World } from '#tests/support/roles/world'

/** Whether an answer has the code of a refusal. */
export const isProblem = ({ headers }: Response): boolean =>
  headers.get('content-type')?.startsWith('application/problem+json') ?? false

/** The code of a refusal, or else the status. */
async function outcomeOf(answer: Response): Promise<string> {
  if (isProblem(answer)) return ((await answer.json()) as { code: string }).code
  // A stream does not end by itself.
  await answer.body?.cancel()
  return String(answer.status)
}

/** Sends a request with this Cookie header: GET, or JSON by `method`. Returns its outcome. */
export async function ask(url: string, cookie: string, sent?: object, method = 'POST'): Promise<string> {
  const body = sent && { method, body: JSON.stringify(sent) }
  const type = sent && { 'content-type': 'application/json' }
  return outcomeOf(await fetch(url, { ...body, redirect: 'manual', headers: { cookie, ...type } }))
}

type Manifest = { node: Record<string, { filename?: string; exportedName?: string }> }

/** The ids of all server actions in the build, by file under app/ and name. */
export function actionIds(): ReadonlyMap<string, string> {
  const manifest = JSON.parse(
    readFileSync(join(currentBuildFolder(), 'server/server-reference-manifest.json'), 'utf8'),
  ) as Manifest
  return new Map(
    Object.entries(manifest.node).map(([id, { filename = '', exportedName = '' }]) => [
      `${filename.replace(/^app\//, '')} ${exportedName}`,
      id,
    ]),
  )
}

/**
 * Every page and route in the build, by its file under app/ without extension. Excludes Next's own, such as `_not-found`.
 */
export function builtAddresses(): string[] {
  const manifest = JSON.parse(
    readFileSync(join(currentBuildFolder(), 'app-path-routes-manifest.json'), 'utf8'),
  ) as object
  return Object.keys(manifest)
    .map((file) => file.slice(1))
    .filter((file) => !file.startsWith('_'))
}

/** The URL of the page next to an actions file. */
export function pageBeside(file: string, { event }: World): string {
  const folder = file.replace(/\/?actions\.ts.*$/, '').replace(/\(\w+\)\/?/g, '')
  return `/${folder.replace('[id]', event.id).replace('[slug]', event.slug)}`
}

/**
 * Calls a server action as the page's script does: its id in a header, its arguments in React's format (a form is `$K1`, its
 * fields begin with `_1_`). Returns `sign-in` if redirected there, the code of a refusal, or `done`.
 */
export async function act(
  url: string,
  id: string,
  cookie: string,
  fields: Record<string, string>,
  plain: boolean,
): Promise<string> {
  const body = new FormData()
  for (const [name, value] of Object.entries(fields)) body.append(`_1_${name}`, value)
  body.append('0', plain ? '["$K1"]' : '[{"failure":null,"values":{}},"$K1"]')
  const headers = { cookie, 'next-action': id, accept: 'text/x-component', origin: new URL(url).origin }
  const answer = await fetch(url, { method: 'POST', body, headers, redirect: 'manual' })
  const to = answer.headers.get('x-action-redirect')
  const text = await answer.text()
  if (to) return to.startsWith('/sign-in') ? 'sign-in' : 'done'
  if (answer.status !== 200) return String(answer.status)
  return /"failure":\{[^{}]*"code":"([a-z-]+)"/.exec(text)?.[1] ?? 'done'
}
