import { z } from 'zod'
import { id, label } from '#lib/text'

export const tokenBody = z.object({ name: label('The name', 60) })

export const tokenIdBody = z.object({ id })
