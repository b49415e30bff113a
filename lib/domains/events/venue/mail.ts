import { communityUsesCheckIn } from '#domains/events/attendance/store'
import { joinDetailsOf } from '#domains/events/rules'
import type { MailBlock } from '#domains/mail/render-html-and-text'
import { env } from '#lib/env'
import { qrPng } from '#lib/images/qr-png'
import { log } from '#lib/log'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { mapUrl } from './api.ts'
import { readVenue } from './store.ts'

/** An event's details for one recipient of an email. `mode` is how that recipient attends. */
type Attended = { id: string; mode: string; place: string | null; joinDetails: string }

/** Instructions for joining online, door code, directions and map. Only for people who may see the door code. */
export async function directionsBlocks(event: Omit<Attended, 'id'>): Promise<MailBlock[]> {
  const { mode, place } = event
  const details = joinDetailsOf(event)
  const online = details ? [{ text: `${t('How to join online:')}\n${details}` }] : []
  if (!place || mode === 'online') return online
  const { directions = '', doorCode = null } = (await readVenue(place)) ?? {}
  const url = mapUrl(place)
  return [
    ...online,
    ...(doorCode ? [{ text: t('Door code: {code}', { code: doorCode }) }] : []),
    ...(directions ? [{ text: directions }] : []),
    ...(url ? [{ text: t('Not sure how to get there?'), links: [{ label: t('Open the map'), url }] }] : []),
  ]
}

/**
 * The directions for a guest with a seat, and the check-in QR code if they attend in person and the community uses
 * check-in. `link` is their RSVP page, which shows the same code.
 */
export async function directionsAndQrCodeBlocks(
  { event, personId }: { event: Attended; personId: string },
  link: string,
): Promise<MailBlock[]> {
  const blocks = await directionsBlocks(event)
  if (!event.place || event.mode === 'online' || !(await communityUsesCheckIn())) return blocks

  return [...blocks, await qrCodeBlock(env().siteUrl + paths.organizeDoor(event.id, personId), link)]
}

/** If the picture can't be drawn, links to the RSVP page instead, which shows the same code without sharp. */
async function qrCodeBlock(checkInUrl: string, url: string): Promise<MailBlock> {
  try {
    const png = (await qrPng(checkInUrl)).toString('base64')
    return { picture: { name: 'check-in', png }, link: { label: t('Your QR code for the door'), url } }
  } catch (err) {
    log().warn({ err }, 'an email goes without its QR code, which could not be drawn')
    return { text: t('Your QR code for the door is on your RSVP page.'), links: [{ label: t('Open your RSVP'), url }] }
  }
}
