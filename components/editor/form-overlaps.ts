import type { FormValues } from '#components/ui/form/form-state.ts'
import type { MergedText } from '#domains/site/rules-merge-texts'

/** The merged text of each field, with the overlaps that are still offered. The form's field `overlaps` has it as JSON. */
export type FormOverlaps = Record<string, MergedText>

export const serializeOverlaps = (merged: FormOverlaps): string =>
  JSON.stringify(Object.fromEntries(Object.entries(merged).filter(([, { overlaps }]) => overlaps.length > 0)))

/** Empty if the field is missing or invalid. */
export function parseOverlaps({ overlaps = '' }: FormValues): FormOverlaps {
  try {
    const merged: FormOverlaps = JSON.parse(overlaps)
    return Object.values(merged).every(isMergedText) ? merged : {}
  } catch {
    return {}
  }
}

const areLines = (lines: unknown): boolean => Array.isArray(lines) && lines.every((line) => typeof line === 'string')

const isMergedText = ({ text, overlaps }: MergedText): boolean =>
  typeof text === 'string' &&
  overlaps.every(({ at, saved, mine, moved = [] }) => Number.isInteger(at) && [saved, mine, moved].every(areLines))
