export const notesHiddenCheckbox = {
  name: 'notesHidden',
  label: 'Only people who took part can read the board’s notes',
  hint: 'That’s everyone who is checked in, or joins the board during the event. Unless you limit who can join, anyone can, with just a name.',
} as const

export const chathamHouseCheckbox = {
  name: 'chathamHouse',
  label: 'Chatham House Rule',
  hint: 'No one sees who proposed, wrote, or voted for what.',
} as const

export const boardCheckboxes = [
  {
    name: 'realThumbs',
    label: 'We use real thumbs',
    hint: 'No one votes on a screen. The moderator presses More time or Next topic.',
  },
  notesHiddenCheckbox,
  chathamHouseCheckbox,
  {
    name: 'votesHidden',
    label: 'Hide vote counts until voting ends',
    hint: 'Before the event, everyone can see them.',
  },
  { name: 'earlyVoting', label: 'People can vote before the event' },
  {
    name: 'topicsHidden',
    label: 'Hide other people’s topics until voting starts',
    hint: 'People write on their own first. This turns off voting before the event.',
  },
  {
    name: 'authorsHidden',
    label: 'Hide who proposed a topic until voting ends',
    hint: 'Under the Chatham House Rule, it stays hidden.',
  },
  { name: 'stacking', label: 'People can put several votes on one topic' },
  { name: 'selfVotes', label: 'People can vote for their own topic' },
  {
    name: 'votesNamed',
    label: 'Show who voted for what',
    hint: 'People on the board see it as soon as vote counts show. Never under the Chatham House Rule.',
  },
] as const
