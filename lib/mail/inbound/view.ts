/** Why the inbound hook refused a request, and what the operator should do. */
export const refusalAdvice = {
  unreadable: 'It wasn’t an email in a format we know. Have your mail provider send the raw message.',
  incomplete: 'It announced an email, but didn’t include it. Have your mail provider send the raw message.',
  unconfirmed: 'Amazon SNS asks you to confirm its subscription. Open the link in the site’s log.',
} as const

export type InboundRefusal = keyof typeof refusalAdvice

/** What the inbound hook last received. */
export type InboundStatus = {
  /** Whether MAIL_INBOUND_SECRET is set. */
  on: boolean
  emailAt: Date | null
  reportAt: Date | null
  /** The last rejected request. `latest` is true if nothing readable has come in since. */
  refused: { at: Date; advice: string; latest: boolean } | null
}
