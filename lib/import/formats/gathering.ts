import type { EventMode } from '../../events/schema.ts'
import type { Gathering } from '../model.ts'

const meetingUrl =
  /https:\/\/(?:[\w-]+\.)*(?:zoom\.us\/(?:j|my|w)|meet\.google\.com|teams\.(?:microsoft|live)\.com\/(?:l\/meetup-join|meet)|meet\.jit\.si|whereby\.com|webex\.com)\/[^\s<>")\]]+/i
const howToJoin = /\b(?:pass(?:code|word)|meeting id|pin|kenncode)\s*[:#]|\+\d{6,15},,|^tel:|tel\.meet\//i
const online = /\b(?:virtual|online|remote|zoom|google meet|microsoft teams|jitsi|discord|webinar)\b/i
const inPerson = /\b(?:in[ -]person|live meet|on-?site|offline|irl)\b/i

/** How people met, if a title or a place says so. */
export function modeIn(text: string): EventMode | undefined {
  if (/\bhybrid\b/i.test(text) || (online.test(text) && inPerson.test(text))) return 'hybrid'
  if (online.test(text)) return 'online'
  return inPerson.test(text) ? 'in-person' : undefined
}

/**
 * Where an event happens. The link and the passcode of a video call move out of the public description, to where only guests see
 * them.
 * @param conference - a link to the call that the file has apart from these texts
 */
export function whereOf(
  title: string,
  location: string,
  description: string,
  conference = '',
): Omit<Gathering, 'timeZone'> {
  const joinUrl = meetingUrl
    .exec(`${location} ${conference} ${description}`)?.[0]
    .replaceAll('\\', '')
    .replace(/[.,;]$/, '')
  const written = location.replace(/https?:\/\/\S+/g, '').replace(/^[\s,;]+|[\s,;]{1,9}$/g, '')
  const isCall = written
    ? online.test(written) && written.length < 30
    : location.includes('://') && !/maps/.test(location)
  const place = isCall || !written ? undefined : written
  const mode = place
    ? joinUrl || modeIn(title) === 'hybrid'
      ? 'hybrid'
      : 'in-person'
    : joinUrl || isCall
      ? 'online'
      : modeIn(title)
  if (!joinUrl) return { summary: description, mode, place }
  const { secret = [], open = [] } = Object.groupBy(description.split('\n'), (line) =>
    meetingUrl.test(line) || howToJoin.test(line) ? 'secret' : 'open',
  )
  return {
    summary: open
      .join('\n')
      .replace(/\n{3,}/g, '\n\n')
      .trim(),
    mode,
    place,
    joinUrl,
    joinDetails: secret.join('\n').replaceAll('\\', ''),
  }
}
