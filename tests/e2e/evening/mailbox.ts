import type { Page } from '@playwright/test'
import { decodeHTML } from 'entities'
import type { SentMail } from '#tests/support/sites/site'

/** Opens the link or button of an email that has these words on it. */
export async function pressInMail(device: Page, mail: SentMail, label: RegExp): Promise<void> {
  await device.goto(linkLabeled(mail, label))
}

export function linkLabeled(mail: SentMail, label: RegExp): string {
  const links = [...mail.html.matchAll(/<a [^>]*?href="([^"]+)"[^>]*>([^<]+)<\/a>/g)].map(
    ([, url = '', words = '']) => ({
      url: decodeHTML(url),
      words: decodeHTML(words),
    }),
  )

  const link = links.find(({ words }) => label.test(words))
  if (!link)
    throw new Error(`“${mail.subject}” has no link ${label}, only: ${links.map(({ words }) => words).join(', ')}`)
  return link.url
}
