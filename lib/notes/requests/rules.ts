import type { TokenScope } from '#lib/auth/token'

/** How long a confirmed request waits for the notes, in days. */
export const notesRequestWaitDays = 90

/** The scope of the token in a confirmation link. */
export function notesRequestScope({ email }: { email: string }): TokenScope {
  return { purpose: 'notes-request', subject: email, generation: 0 }
}
