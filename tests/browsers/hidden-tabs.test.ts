import { type APIRequestContext, request } from '@playwright/test'
import { expect, it, onTestFinished } from 'vitest'
import type { BoardPage } from '#domains/board/queries'
import { newId } from '#lib/ids'
import { OwnSite } from '#tests/support/sites/own-site'
import { signInByApi } from '#tests/support/sites/site'
import { type DevTools, startChromiumWithWindows } from './devtools.ts'

// Eight people look at a call, and their boards stay hidden behind it. Each acts only when their tab's title asks them
// to. Half have sound and notifications on. CALL_MINUTES=60 plays a whole hour.

const minutes = Number(process.env.CALL_MINUTES ?? 6)
/** Chromium begins to run timers only once a minute after a tab has been hidden for five. */
const timeboxSeconds = 360
const names = ['Mo', 'Ana', 'Bo', 'Chidi', 'Dora', 'Emre', 'Fatima', 'Goran']

type Sign = { kind: 'title' | 'notification' | 'timer'; text: string; at: number }

/** Runs in the page before its own scripts. Reports each change of the title, each notification, and a chain of timers. */
function reportSigns(withAlerts: boolean): void {
  const report = (kind: string, text: string) =>
    Reflect.get(window, 'report')(JSON.stringify({ kind, text, at: Date.now() }))
  new MutationObserver((changes) => {
    if (changes.some(({ target }) => target.nodeName === 'TITLE')) report('title', document.title)
  }).observe(document, { childList: true, subtree: true })
  window.Notification = class extends Notification {
    constructor(title: string, options?: NotificationOptions) {
      super(title, options)
      report('notification', title)
    }
  }
  setInterval(() => report('timer', ''), 1_000)
  if (withAlerts) for (const kind of ['sound', 'notification']) localStorage.setItem(`quorum board ${kind}`, 'on')
}

/** Opens a board in a window of its own, and puts a second tab in front of it. */
async function openBehindCall(browser: DevTools, url: string, person: APIRequestContext, withAlerts: boolean) {
  const context = await browser.send<{ browserContextId: string }>('Target.createBrowserContext')
  await browser.send('Storage.setCookies', { ...context, cookies: (await person.storageState()).cookies })
  await browser.send('Browser.grantPermissions', { ...context, permissions: ['notifications'] })
  const target = await browser.send<object>('Target.createTarget', { ...context, url: 'about:blank' })
  const { sessionId } = await browser.send<{ sessionId: string }>('Target.attachToTarget', { ...target, flatten: true })
  const send = <T>(method: string, params?: object) => browser.send<T>(method, params, sessionId)
  const run = async (expression: string) =>
    (await send<{ result: { value: unknown } }>('Runtime.evaluate', { expression })).result.value
  const signs: Sign[] = []
  browser.on<{ payload: string }>('Runtime.bindingCalled', sessionId, ({ payload }) => signs.push(JSON.parse(payload)))
  for (const domain of ['Page', 'Runtime']) await send(`${domain}.enable`)
  await send('Runtime.addBinding', { name: 'report' })
  await send('Page.addScriptToEvaluateOnNewDocument', { source: `(${reportSigns})(${withAlerts})` })
  await send('Page.navigate', { url })
  await expect.poll(() => run("Boolean(document.querySelector('.connection.on'))"), { timeout: 90_000 }).toBe(true)
  await browser.send('Target.createTarget', { ...context, url: 'about:blank' })
  await expect.poll(() => run('document.visibilityState')).toBe('hidden')

  /** How many ms after `since` the title, and a notification if they are on, said this. */
  async function delaysOf(text: string, since: number): Promise<number[]> {
    const kinds = withAlerts ? ['title', 'notification'] : ['title']
    const found = () =>
      kinds.map((kind) => signs.find((sign) => sign.kind === kind && sign.at >= since && sign.text.includes(text)))
    await expect.poll(() => found().every(Boolean), { timeout: Math.max(0, since - Date.now()) + 20_000 }).toBe(true)
    return found().map((sign) => (sign?.at ?? 0) - since)
  }
  return { signs, delaysOf, run, press: (key: string) => run(`document.querySelector('[data-key="${key}"]').click()`) }
}

it('no one misses a vote or a turn', { timeout: (minutes + 20) * 60_000 }, async () => {
  const site = await OwnSite.start('hidden-tabs')
  onTestFinished(() => site.remove())
  const browser = await startChromiumWithWindows()
  onTestFinished(browser.stop)
  const { id, slug } = await site.meeting('Coffee on a call')
  const people = await Promise.all(names.map(() => request.newContext({ baseURL: site.url })))
  const [moderator] = people as [APIRequestContext]
  await signInByApi(moderator, 'organizer')
  const post = async (from: APIRequestContext, body: object, path = 'commands'): Promise<string> => {
    const data = { id: newId(), ...body }
    const response = await from.post(`/api/boards/${id}/${path}`, { data })
    expect(response.ok(), await response.text()).toBe(true)
    return data.id
  }
  const board = async (): Promise<BoardPage> => (await moderator.get(`/api/boards/${id}`)).json()
  const ids: string[] = []
  for (const [at, person] of people.entries()) ids.push(await post(person, { name: names[at] }, 'participants'))
  await post(moderator, { type: 'change-settings', settings: { ladder: [timeboxSeconds] } })
  await post(moderator, { type: 'set-phase', phase: 'discussing' })
  const tabs: Awaited<ReturnType<typeof openBehindCall>>[] = []
  for (const [at, person] of people.entries())
    tabs.push(await openBehindCall(browser, `${site.url}/events/${slug}/board`, person, at % 2 === 0))

  // Proves that timers are held back. A board can't: Chromium eases off for a tab whose title keeps changing.
  const wall = await openBehindCall(browser, `${site.url}/events/${slug}/board/screen`, moderator, false)

  const delays = { votes: [] as number[], turns: [] as number[] }
  for (let number = 1; number <= Math.ceil((minutes * 60) / timeboxSeconds); number++) {
    const topicId = await post(moderator, { type: 'propose', title: `Topic ${number}` })
    await post(moderator, { type: 'start-topic', topicId })
    const endsAt = (await board()).current?.timebox.endsAt ?? 0
    // The thumbs come first, so that they reach tabs that have been quiet for a whole timebox.
    await Promise.all(
      tabs.map(async (tab) => {
        delays.votes.push(...(await tab.delaysOf('Vote now', endsAt)))
        await tab.press('thumb-up')
      }),
    )
    await expect.poll(async () => (await board()).round).toMatchObject({ open: false, thumbs: 8, headCount: 8 })
    await expect.poll(async () => (await board()).current?.timebox.number).toBe(2)
    for (const [at, tab] of tabs.entries()) {
      const since = Date.now()
      await post(moderator, { type: 'call-on', topicId, participantId: ids[at] })
      delays.turns.push(...(await tab.delaysOf('Your turn', since)))
    }
    expect((await board()).here).toHaveLength(8)
    await post(moderator, { type: 'finish-topic', timeboxId: (await board()).current?.timebox.id })
  }

  for (const tab of tabs) expect(await tab.run('document.visibilityState')).toBe('hidden')
  const ticks = [...wall.signs.filter(({ kind }) => kind === 'timer').map(({ at }) => at), Date.now()]
  const longestPause = Math.max(...ticks.slice(1).map((at, index) => at - (ticks[index] ?? 0)))
  expect(longestPause, 'Chromium held a one-second timer back').toBeGreaterThan(30_000)
  for (const [what, all] of Object.entries(delays))
    console.log(`${all.length} signs of ${what}: the latest came after ${Math.max(...all)} ms`)
  console.log(`A one-second timer in another hidden tab paused for ${longestPause} ms`)
})
