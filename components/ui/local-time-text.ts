export const sameTimeText = 'That’s your local time'
