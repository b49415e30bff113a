import { z } from 'zod'

/** Color themes; `system` follows the device. */
export const themes = ['light', 'dark', 'system'] as const
export type Theme = (typeof themes)[number]

export const themeBody = z.object({ theme: z.enum(themes, 'Choose light, dark or system.') })
