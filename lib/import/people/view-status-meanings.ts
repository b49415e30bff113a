/** What a status value can mean. `unconfirmed` people are imported only if the import asks them to confirm. */
export const meanings = ['no', 'unconfirmed', 'to-approve', 'waitlist', 'yes'] as const
export type Meaning = (typeof meanings)[number]

/** The meaning that an organizer gave to a value. Without `value`, it applies to all unknown values of the column. */
export type Decision = { column: number; value?: string | undefined; means: Meaning }

/** Placeholder values in the preview: for all dates in a column, and for the rest of a column with many values. */
export const [anyDate, anyOther] = ['(date)', '(other)']

export const longestValue = 200

/**
 * One value of a status column, for the preview. `known` is whether the import recognizes it by itself. `means` is null
 * until the organizer has said what an unknown value means.
 */
export type StatusValue = { value: string; count: number; known: boolean; means: Meaning | null }

/** A column that may mark who opted out or isn't coming. */
export type StatusColumn = { column: number; header: string; values: StatusValue[] }
