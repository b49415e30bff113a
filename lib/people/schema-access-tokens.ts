import { z } from 'zod'
import { id, label } from '#lib/text'

export const tokenBody = z.object({ name: label('The name', 60) })

export const tokenIdBody = z.object({ id })

/** An access token as listed for organizers. It never includes the token itself. */
export type TokenView = { id: string; name: string; owner: string; createdAt: Date; usedAt: Date | null }

export const maxTokensPerPerson = 50
