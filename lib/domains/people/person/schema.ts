import { z } from 'zod'
import { checkbox, emailAddress, id, label, linkToken, optional } from '#lib/text/schemas'
import { withAsciiSigns } from '#lib/text/unicode'
import { timeZone } from '#lib/time/zone-input'
import { tField, tLater } from '#lib/translation/t'

export const personName = label(tField('Your name'), 60).describe('The name that other people see.')

/**
 * Rejects anything but a local path, to prevent open redirects: no `//`, no backslash, and no segment that starts with
 * a dot (browsers turn `/..//x` into `//x`). Allows only ASCII, for the Location header.
 */
export const returnPath = optional(
  z
    .string()
    .max(1000)
    .regex(/^(?!.*\/(?:[/.]|%2e))\/[\x21-\x5b\x5d-\x7e]*$/i),
)
  .catch(undefined)
  .describe('A path on this site to return to afterwards. Any other value is ignored.')

export const signInBody = z.object({ email: emailAddress, to: returnPath })

const newPersonName = optional(personName).describe(
  'The name that other people see. Only needed if the site has none for the address, from an account or an import.',
)

export const emailedCode = z
  .string({ error: tLater('The code is missing.') })
  .transform((text) => withAsciiSigns(text).replace(/\s/g, ''))
  .pipe(z.string().regex(/^\d{6}$/, { error: tLater('The code has 6 digits.') }))

export const signInCodeBody = z.object({
  request: id.describe('The id that was returned when the sign-in email was requested.'),
  code: emailedCode.describe('The six-digit code from the sign-in email. Spaces are ignored.'),
  name: newPersonName,
})

export const signInLinkBody = z.object({ token: linkToken, name: newPersonName })

export const providerParams = z.object({ provider: z.enum(['github', 'google', 'oidc']) })

export const providerBody = z.object({ to: returnPath })

const callbackParameter = z.string().max(4_000).optional().catch(undefined)

/** The query parameters that a provider adds to our callback URL. Others are ignored. */
export const providerQuery = z.object({
  code: callbackParameter,
  state: callbackParameter,
  iss: callbackParameter,
  error: callbackParameter,
  error_description: callbackParameter,
})

/** The profile form. Without a time zone, times are shown in the device's time zone. */
export const profileBody = z.object({
  name: personName,
  timeZone: optional(timeZone),
})

/** The switch that lets members find a person in the search. */
export const onOrOffBody = z.object({ to: z.enum(['on', 'off']) })

export const nameBody = z.object({ personId: id, name: z.enum(['hidden', 'shown']) })

export const addressBody = z.object({ email: emailAddress, oldIsGone: checkbox })

export const addressActionBody = z.object({
  token: linkToken,
  action: z.enum(['confirm', 'refuse'], { error: tLater('Use one of the buttons.') }),
})

export const sessionBody = z.object({ sessionId: id })

export const roleBody = z.object({ personId: id, role: z.enum(['member', 'organizer']) })
