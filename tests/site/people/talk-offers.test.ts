import { expect, it } from 'vitest'
import { aMeetingIn } from '#tests/site/events/near-meeting'
import { aPlainPage, type PlainPage } from '#tests/site/support/plain-page'
import { textOf } from '#tests/support/html'
import { aTalkOffer, uniqueTitle } from '#tests/support/sites/event-scenes'
import { awaitMail, freshAddress, linkTo, signInByMail } from '#tests/support/sites/site'

async function confirm(page: PlainPage, email: string): Promise<void> {
  await page.goto(linkTo(await awaitMail(page.request, email, /^Confirm your/), '/offer/'))
  await page.press('Confirm and send')
  expect(page.text()).toContain('The organizers have it.')
}

/** Sam has offered a talk. */
async function anOfferOfSam(topic: string): Promise<string> {
  const [{ request }, email] = [await aPlainPage(), freshAddress('sam')]
  await signInByMail(request, email, 'Sam')
  return aTalkOffer(request, { topic, name: 'Sam', email })
}

it('lets someone ask for a talk, another offer to explain it, and an organizer write to both', async () => {
  const [leo, eva, organizer] = [await aPlainPage(), await aPlainPage(), await aPlainPage('organizer')]
  const [learner, speaker, word] = [freshAddress('learner'), freshAddress('speaker'), uniqueTitle('Zab')]
  await leo.goto('/get-involved/speaker')
  await leo.follow('I want to learn')
  leo.fill('What would you like to learn?', `${word} for beginners`)
  leo.fill('What would you like to know about it?', 'How it starts.')
  // Spaces pass the browser's validation but not the site's.
  leo.fill('Your name', '   ')
  leo.fill('Email', learner)
  await leo.press('Ask for a talk')
  expect(leo.text('main [role=alert]')).toContain('Your name is missing')
  leo.fill('Your name', 'Leo Learner')
  await leo.press('Ask for a talk')
  expect(leo.text()).toContain('Check your email.')
  await confirm(leo, learner)

  await organizer.goto('/organize/offers?kind=learn')
  await organizer.follow(/./, organizer.find('tr', word))
  const offer = organizer.url
  organizer.fill('Topic', `${word}, from scratch`)
  await organizer.press('Publish topic')
  expect(organizer.text()).toContain('Published. Everyone can read it now.')

  await eva.goto('/get-involved')
  expect(eva.text()).not.toContain('Leo Learner')
  await eva.follow(new RegExp(`I can explain this.*${word}`))
  expect(eva.field('What’s it about?').value).toBe(`${word}, from scratch`)
  eva.fill('What should people take away?', 'The first steps.')
  eva.fill('Your name', 'Eva Explainer')
  eva.fill('Email', speaker)
  await eva.press('Offer to speak')
  await confirm(eva, speaker)

  await organizer.goto(offer)
  await organizer.press(/^Write to both/)
  expect(organizer.text()).toContain('We’re emailing both.')
  const toLearner = await awaitMail(organizer.request, learner, /Answer to your request for a talk/)
  const toSpeaker = await awaitMail(organizer.request, speaker, /Answer to your offer to speak/)
  expect(toLearner.text).toContain(`${word}, from scratch`)
  expect(`${toLearner.text} ${toSpeaker.text}`).not.toMatch(new RegExp(`Leo|Eva|${learner}|${speaker}`))

  organizer.fill('New note', 'She has slides.')
  await organizer.press('Add note')
  expect(organizer.text()).toContain('She has slides.')
  await organizer.press('Planned')
  expect(organizer.text()).toContain('Moved to Planned.')
  await organizer.goto('/organize/offers?state=planned')
  await organizer.press('Move to Done: Leo Learner')
  expect(organizer.text()).toContain('Moved to Done.')
})

it('lets an organizer take a talk from its offer to the event’s page, as Help says', async () => {
  const [page, topic] = [await aPlainPage('organizer'), uniqueTitle('Zab')]
  const { id, slug } = await aMeetingIn(48 * 60, 'With a talk')
  await anOfferOfSam(topic)

  await page.goto('/organize/offers')
  page.fill('Search offers', topic)
  await page.press('Find')
  expect(page.url).toContain('q=')
  expect(page.findAll('tr').map(textOf)).toEqual([expect.stringMatching(/^From/), expect.stringContaining(topic)])

  await page.follow(/./, page.find('tr', topic))
  page.fill('Your answer', 'Gladly.')
  await page.press('Send answer')
  page.field('Planned for').value = id
  await page.press('Save event')
  expect(page.text()).toContain('Moved to Planned.')
  expect(page.findAll('button', /^Publish/)).toHaveLength(0)

  await page.press('Add to event')
  expect(page.text()).toContain('Added to the event’s page.')
  await page.goto(`/organize/offers?q=${encodeURIComponent(topic)}`)
  expect(page.findAll('tr', topic)).toHaveLength(1)
  await page.goto(`/events/${slug}`)
  expect(page.text('li', topic)).toContain('Sam')
})
