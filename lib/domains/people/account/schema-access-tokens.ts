import { z } from 'zod'
import { id, label } from '#lib/text/schemas'
import { tField } from '#lib/translation/t'

export const tokenBody = z.object({ name: label(tField('The name'), 60) })

export const tokenIdBody = z.object({ id })

/** An access token as listed for organizers, never with the token itself. It stops when its owner is no organizer. */
export type TokenView = {
  id: string
  name: string
  owner: string
  createdAt: Date
  usedAt: Date | null
  isStopped: boolean
}

export const maxTokensPerPerson = 50
