import { perLanguage } from '#lib/language'

/** The default texts of a new community, in Markdown. */
export const defaultSiteTexts = perLanguage(() => ({
  about: `We meet to talk about what’s on our minds. There’s no agenda, and there are no talks: you bring the topics, and the
room chooses.

You don’t have to be an expert, and you don’t have to speak.
`,
  format: `We use the [Lean Coffee](https://leancoffee.org/) format. No one prepares an agenda. The room makes one.

1. **Propose.** Put a topic on the event’s board, before the event or once it starts. A question is enough.
2. **Vote.** Spend your votes on what you want to hear about.
3. **Discuss.** The topic with the most votes goes first. A moderator keeps time, and every topic gets the same amount.
4. **Another sip?** When time is up, we vote with our thumbs: a little longer, or the next topic.

The notes say what we talked about, and list the topics we didn’t get to.
`,
  problems: '',
  credits: '',
  call: '',
  conduct: '',
  privacy: '',
  imprint: '',
}))
