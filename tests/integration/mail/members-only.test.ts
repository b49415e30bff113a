import { expect, it } from 'vitest'
import { seedEmptySite } from '#domains/sample/seed'
import type { SiteAccess } from '#domains/site/view'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { newId } from '#lib/ids'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { paths } from '#lib/paths'
import { sendEveryMail } from '#tests/integration/support/send-every-mail'

/** Gives the site a logo, and puts an uploaded picture wherever an email could show one. */
async function addPictures(): Promise<void> {
  const bytes = new Uint8Array(1)
  const size = { width: 800, height: 600 }
  const { id } = await db().picture.create({ data: { id: newId(), large: bytes, small: bytes, ...size } })
  const url = paths.storedPicture(id)
  const markdown = `Our room: ![A long table](${url})`
  const tree = renderMarkdownOrThrow(markdown).tree as object

  await db().site.updateMany({ data: { logo: bytes, logoType: 'image/png' } })
  await db().event.updateMany({ data: { coverId: id, coverAlt: 'Cups', summary: markdown, summaryTree: tree } })
  await db().notes.updateMany({ data: { markdown, tree } })
  await db().guestMessage.updateMany({ data: { markdown, tree } })
}

/** Every email with its calendar invites, as one text each. */
async function everyMailOn(access: SiteAccess): Promise<{ kind: string; content: string }[]> {
  await seedEmptySite('Tea Club')
  const sent = await sendEveryMail(async () => {
    await addPictures()
    // Some of the examples go to addresses without an account, which only the domain admits.
    await db().site.updateMany({ data: { access, memberDomains: ['example.org'] } })
  })

  return sent.map(({ kind, mail: { text, html, attachments } }) => {
    const calendars = attachments.map(({ content }) => content.replace(/\r?\n[ \t]/g, ''))
    return { kind, content: [text, html, ...calendars].join('\n') }
  })
}

const closedPaths = /\/(covers\/|pictures\/|picture\.png|feed\.(xml|json)|embed|subscribe(?!\/))/

it('shows no uploaded picture but the logo, and leads to nothing that is off', async () => {
  const mails = await everyMailOn('members')
  const kindsWith = (has: (content: string) => boolean) =>
    mails.filter(({ content }) => has(content)).map(({ kind }) => kind)

  expect(kindsWith((content) => closedPaths.test(content))).toEqual([])
  expect(kindsWith((content) => content.includes(env().siteUrl + paths.calendar()))).toEqual([])
  expect(kindsWith((content) => !content.includes(`<img src="${env().siteUrl}/logo?`))).toEqual([])
  expect(kindsWith((content) => content.includes('Our room: A long table'))).toEqual(
    expect.arrayContaining(['event-announced', 'guest-message', 'notes-sent']),
  )
})

it('keeps the pictures on a public site', async () => {
  const invitation = (await everyMailOn('public')).find(({ kind }) => kind === 'event-announced')

  expect(invitation?.content).toContain('/covers/')
  expect(invitation?.content).toContain('/pictures/')
})
