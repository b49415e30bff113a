import { answerRsvpLinkForm, rsvpLinkForm } from '#app/_shared/rsvp-link-form'
import { getPublicTopicsOfEvent } from '#domains/board/queries'
import { getMovableVotes } from '#domains/board/queries-movable-votes'
import { getRsvpLinkPageData, type RsvpLinkView } from '#domains/events/pages/queries'
import type { RightCode } from '#domains/events/rsvp/code'
import { seatCookieOfRsvpLink } from '#domains/events/rsvp/remembered-seat'
import { type CodeCase, isPlainCase } from '#domains/events/rsvp/rules-plain-case'
import { isActiveRsvp } from '#domains/events/rules-guest-state'
import type { RsvpAction } from '#domains/events/schema'
import { type Actor, isOwnEmail } from '#lib/auth/actor'
import type { Browser } from '#lib/http/browser-identity'
import { saveFormDraft } from '#lib/http/form-drafts'
import type { FormResult } from '#lib/http/handler/handle-form'
import type { ApiRequest } from '#lib/http/request-url-and-headers'
import { paths } from '#lib/paths'

type CodeForm = { named?: boolean | undefined; timeZone?: string | undefined }
type CodeCall = { actor: Actor; request: ApiRequest; browser: Browser; body: CodeForm }

/** After the right code: confirms the RSVP in a plain case, and otherwise leads to Confirm. */
export async function confirmIfPlain(call: CodeCall, code: RightCode): Promise<FormResult> {
  const { token } = code
  const { named } = call.body

  const link = await getRsvpLinkPageData(call.actor, token)
  const isPlain = link.ok && isPlainCase(await loadCase(call, code, link.value))
  if (!isPlain) {
    const cookies = link.ok ? await cookiesAfterRepeat(call, token, link.value) : []
    return { to: named ? paths.rsvpWithNameChecked(token) : paths.rsvp(token), cookies }
  }

  const done = await answerRsvpLinkForm(call, token, untouchedConfirmOf(link.value, call.body))
  if (done.ok) return done.value

  // Confirm gives the reason, as if it had been pressed.
  const values = { action: 'confirm', named: named ? 'on' : 'off' }
  const draftId = await saveFormDraft(call.browser.hash, rsvpLinkForm.name, { values, failure: done.failure })
  return { to: `${paths.rsvp(token)}?draft=${draftId}` }
}

/** If the code has confirmed already, that answer may have been lost with its sign-in. The browser then remembers the seat. */
async function cookiesAfterRepeat({ actor, request }: CodeCall, token: string, link: RsvpLinkView): Promise<string[]> {
  if (actor.kind === 'member' || !link.givesSeat || !isActiveRsvp(link.state)) return []

  const cookie = await seatCookieOfRsvpLink(token, request.headers.get('cookie'))
  return cookie ? [cookie] : []
}

async function loadCase({ actor, request, body }: CodeCall, code: RightCode, link: RsvpLinkView): Promise<CodeCase> {
  return {
    link,
    board: await getPublicTopicsOfEvent(actor, link.event.id),
    isOfLatestForm: code.isOfLatestForm,
    offersToMoveVotes: (await getMovableVotes(link, request.headers.get('cookie'))) !== null,
    isSomeoneElseSignedIn: actor.kind === 'member' && !isOwnEmail(actor, link.email),
    named: body.named === true,
    now: new Date(),
  }
}

/** What Confirm sends if the guest changes nothing there. The command takes the rest from the stored request. */
function untouchedConfirmOf(link: RsvpLinkView, { named = false, timeZone }: CodeForm): RsvpAction {
  return {
    action: 'confirm',
    name: link.name,
    plusOnes: link.plusOnes,
    named,
    wasNamed: link.nameChoice?.named,
    alwaysNamed: link.nameChoice?.alwaysNamed ?? undefined,
    timeZone,
  }
}
