import { z } from 'zod'
import { tLater } from '#lib/translation/t'

/** Color themes; `system` follows the device. */
export const themes = ['light', 'dark', 'system'] as const
export type Theme = (typeof themes)[number]

export const themeBody = z.object({ theme: z.enum(themes, { error: tLater('Choose light, dark or system.') }) })
