import { z } from 'zod'
import { checkbox, id } from '#lib/text'

/** An open action, with the event at which it was agreed. */
export type OpenAction = { text: string; event: { id: string; slug: string; title: string; date: string } }

/** A request to mark an action as done or open. Its text identifies it, because the notes may have been edited. */
export const actionChange = z.object({ eventId: id, text: z.string().max(40_000), done: checkbox })

export type ActionChange = z.output<typeof actionChange>
