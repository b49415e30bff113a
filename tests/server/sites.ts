import { request } from '@playwright/test'
import { onTestFinished } from 'vitest'
import type { Debian } from '#tests/server/debian'
import { OwnSite } from '#tests/support/sites/own-site'
import { awaitMail, linkTo, signInByApi } from '#tests/support/sites/site'

// The site on the laptop, and visits to the one on the server.

export const patiently = { timeout: 120_000, interval: 500 }

/** A site in local mode, on which Ana was “invited” to an event in a room, whose summary links to the laptop. */
export async function aLaptopSite() {
  const laptop = await OwnSite.start('laptop')
  onTestFinished(() => laptop.remove())
  const api = await request.newContext({ baseURL: laptop.url })
  onTestFinished(() => api.dispose())

  const event = await laptop.meeting('Launch night')
  await laptop.rows(
    `UPDATE "Event" SET "summary" = $1, "mode" = 'in-person', "place" = 'The library' WHERE "id" = $2`,
    `See ${laptop.url}/about`,
    event.id,
  )

  // Only a community that uses check-in sends QR codes.
  const other = await laptop.meeting('Rehearsal')
  await laptop.rows(`INSERT INTO "WalkIn" ("id", "eventId", "name", "cameAt") VALUES ($1, $1, 'Wes', now())`, other.id)

  await api.post('/api/subscriptions', { data: { email: 'ana@example.org' } })
  const token = linkTo(await awaitMail(api, 'ana@example.org', /Confirm/), '/subscribe/')
    .split('/')
    .at(-1)
  await api.post(`/api/subscriptions/${token}`, { data: { action: 'confirm' } })

  await signInByApi(api, 'organizer')
  await api.post(`/api/organize/events/${event.id}/announcement`, { data: { action: 'send' } })
  await awaitMail(api, 'ana@example.org', /invited/)

  return { laptop, event }
}

/** Makes curl and Node, also under sudo, trust Caddy's own certificate authority. */
export async function trustCaddy(system: Debian): Promise<void> {
  const authority = '/var/lib/caddy/.local/share/caddy/pki/authorities/local/root.crt'
  await system.must(`cp ${authority} /usr/local/share/ca-certificates/ && update-ca-certificates`)

  system.write('/etc/sudo.env', 'NODE_EXTRA_CA_CERTS=/etc/ssl/certs/ca-certificates.crt\n')
  system.write('/etc/sudoers.d/trust', 'Defaults env_file=/etc/sudo.env\n')
}

/** A request over https, with the cookies of `who`. With `data`, it is a POST. */
export function https(system: Debian, who: string, path: string, data?: object): Promise<string> {
  const body = data ? `--json '${JSON.stringify(data)}'` : ''
  return system.must(
    `curl -sS --fail-with-body -b /root/${who} -c /root/${who} -H 'Origin: https://meet.example.org' ${body} https://meet.example.org${path}`,
  )
}

export const tokenAfter = (part: string, text = '') =>
  new RegExp(`https://meet.example.org/${part}/([\\w.-]+)`).exec(text)?.[1]
