/** The text shown when an event's time is the same in the reader's time zone. */
export const sameTime = 'That’s your local time'
