import { z } from 'zod'
import { timeZone } from '../dates.ts'
import { emailAddress, id, label, linkToken, optional } from '../text.ts'

/** The name that other people see. */
export const personName = label('Your name', 60)

/**
 * A path of this site to return to. Anything else is dropped, so that no link of ours leads to another site: no `//`,
 * no backslash, no segment that starts with a dot (browsers turn `/..//x` into `//x`). ASCII only, for the Location
 * header.
 */
export const returnPath = optional(
  z
    .string()
    .max(200)
    .regex(/^(?!.*\/(?:[/.]|%2e))\/[\x21-\x5b\x5d-\x7e]*$/i),
).catch(undefined)

export const signInBody = z.object({ email: emailAddress, to: returnPath })

/** The code of a sign-in email, and a name if the person is new. */
export const signInCodeBody = z.object({
  request: id,
  code: z
    .string('The code is missing.')
    .transform((text) => text.replace(/\s/g, ''))
    .pipe(z.string().regex(/^\d{6}$/, 'The code has 6 digits.')),
  name: optional(personName),
})

/** The form on the page of a sign-in link. */
export const signInLinkBody = z.object({ token: linkToken, name: optional(personName) })

/** The sign-in provider in a URL. */
export const providerParams = z.object({ provider: z.enum(['github', 'google', 'oidc']) })

/** The button of a sign-in provider. */
export const providerBody = z.object({ to: returnPath })

const answered = z.string().max(4_000).optional().catch(undefined)

/** The query parameters that a provider adds to our callback URL. Others are ignored. */
export const providerQuery = z.object({
  code: answered,
  state: answered,
  iss: answered,
  error: answered,
  error_description: answered,
})

/** Without a time zone, times are shown in that of the device. */
export const profileBody = z.object({
  name: personName,
  timeZone: optional(timeZone),
})

/** The switch that lets members find a person in the search. */
export const findableBody = z.object({ to: z.enum(['on', 'off']) })

export const nameBody = z.object({ personId: id, name: z.enum(['hidden', 'shown']) })

export const addressBody = z.object({ email: emailAddress })

/** The buttons on the page of an email-change link. */
export const addressActionBody = z.object({
  token: linkToken,
  action: z.enum(['confirm', 'refuse'], 'Use one of the buttons.'),
})

export const sessionBody = z.object({ sessionId: id })

export const roleBody = z.object({ personId: id, role: z.enum(['member', 'organizer']) })
