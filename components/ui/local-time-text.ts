/** The text shown when an event's time is the same in the reader's time zone. */
export const sameTimeText = 'That’s your local time'
