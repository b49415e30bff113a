import { expect, type Page } from '@playwright/test'

/**
 * Polls the draft of the notes. It follows a change of the closed board a moment later, and an editor that opens before
 * that asks to merge the change.
 */
export function expectDraft(organizer: Page, eventId: string) {
  return expect.poll(async () => {
    const { notes } = await (await organizer.request.get(`/api/organize/events/${eventId}/notes`)).json()
    return notes?.markdown ?? ''
  })
}

/** The id of the event whose page or board is open. */
export async function eventIdOf(page: Page): Promise<string> {
  const [, , slug] = new URL(page.url()).pathname.split('/')
  return (await (await page.request.get(`/api/events/${slug}`)).json()).id
}
