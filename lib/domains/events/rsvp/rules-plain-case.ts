import type { GuestState } from '#domains/events/rules-guest-state'
import { answersToFormFields, checkRsvpAnswers } from '#domains/events/rules-rsvp-questions'
import { hasFreeSeats } from '#domains/events/seats-and-waitlist/view'
import { type EventPageView, isPast, type NameChoice } from '#domains/events/view'
import type { SentRsvpForm } from './view-sent-form.ts'

// In a plain case, Confirm has nothing to ask or tell, so the right code confirms the RSVP by itself. Whatever Confirm
// learns to ask or tell needs a condition here.

type Form = Omit<SentRsvpForm, 'email' | 'subscribe'>
type Board = { stage: 'before' | 'running' | 'closed' } | null

/** What Confirm would show, and what came with the code. */
export type CodeCase = {
  link: Form & {
    event: EventPageView
    state: GuestState
    addressHasRsvp: boolean
    known: { otherName: string | null } | null
    mayActForGuest: boolean
    nameChoice: NameChoice | null
  }
  board: Board
  isOfLatestForm: boolean
  offersToMoveVotes: boolean
  isSomeoneElseSignedIn: boolean
  /** Whether the guest checked “Show my name” above the code. */
  named: boolean
  now: Date
}

export function isPlainCase({ link, board, ...given }: CodeCase): boolean {
  if (link.state !== 'unconfirmed' || link.event.status !== 'published' || isPast(link.event, given.now)) return false
  if (!given.isOfLatestForm || given.isSomeoneElseSignedIn || given.offersToMoveVotes) return false
  if (link.addressHasRsvp || link.known?.otherName || !link.mayActForGuest) return false
  if (link.nameChoice?.named && !given.named) return false

  return eventTakesForm(link.event, board, link)
}

/** The part of a plain case that doesn't depend on the address, so the code's step may say it (rule 4). */
export function eventTakesForm(event: EventPageView, board: Board, form: Form): boolean {
  const seats = (form.mode && event.pools?.[form.mode]) ?? event

  return hasAnswersAndAllowedParty(event, form) && hasFreeSeats(seats, 1 + form.plusOnes) && !losesTopic(board, form)
}

/** A form may lack them if it was imported, or its event was edited since. */
export function hasAnswersAndAllowedParty(event: EventPageView, { name, mode, plusOnes, answers }: Form): boolean {
  const { questions } = event
  if (!name || (event.pools && !mode) || plusOnes > event.plusOnes) return false

  return answers ? checkRsvpAnswers(questions, answersToFormFields(questions, answers)).ok : questions.length === 0
}

export function losesTopic(board: Board, { topic }: Form): boolean {
  return Boolean(topic) && board?.stage === 'closed'
}
