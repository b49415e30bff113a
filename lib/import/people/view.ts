/** What a status value can mean. `unconfirmed` people are imported only if the import asks them to confirm. */
export const meanings = ['no', 'unconfirmed', 'to-approve', 'waitlist', 'yes'] as const
export type Meaning = (typeof meanings)[number]

/** The meaning that an organizer gave to a value. Without `value`, it applies to all unknown values of the column. */
export type Decision = { column: number; value?: string | undefined; means: Meaning }

/** Placeholder values in the preview: for all dates in a column, and for the rest of a column with many values. */
export const [anyDate, anyOther] = ['(date)', '(other)']

export const longestValue = 200

/** `known` means that the value is recognized without a decision. `means` is null while it is undecided. */
export type StatusValue = { value: string; count: number; known: boolean; means: Meaning | null }

/** A column that may mark who opted out or isn't coming. */
export type StatusColumn = { column: number; header: string; values: StatusValue[] }
