import { t } from './t.ts'

/** A value after its label and a colon. It is translated because French has a space before the colon. */
export const withLabel = (label: string, value: string | number): string => t('{label}: {value}', { label, value })
