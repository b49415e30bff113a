/** What a value in a list can say about a person, the weakest claim to a seat first. `unconfirmed` people can only be asked. */
export const meanings = ['no', 'unconfirmed', 'to-approve', 'waitlist', 'yes'] as const
export type Meaning = (typeof meanings)[number]

/** What an organizer says that a value means. Without `value`, it's for all unknown values of the column. */
export type Decision = { column: number; value?: string | undefined; means: Meaning }

/** The values that stand for all dates of a column, and for the rest of a column with many values. */
export const [anyDate, anyOther] = ['(date)', '(other)']

export const longestValue = 200

/** `known` is whether we know the value without a decision. `means` is null until someone decides. */
export type StatusValue = { value: string; count: number; known: boolean; means: Meaning | null }

/** A column that could say who opted out or isn't coming. */
export type StatusColumn = { column: number; header: string; values: StatusValue[] }
