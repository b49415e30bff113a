import { expect, type Page } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { focusFindings } from '#tests/support/browser/looks'
import { aMeeting } from '#tests/support/database/dump'
import { signInAs } from '#tests/support/sites/site'

// Preferences of the reader's device: reduced motion and forced colors.

/** Animations and transitions that last longer than an instant, including ::before and ::after. */
async function moving(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const longest = 0.01
    const long = (times: string) =>
      times.split(',').some((time) => Number.parseFloat(time) * (time.trim().endsWith('ms') ? 0.001 : 1) > longest)
    const found: string[] = []
    for (const element of document.querySelectorAll('*'))
      for (const part of [null, '::before', '::after']) {
        const { animationName, animationDuration, transitionDuration } = getComputedStyle(element, part)
        const name = `${element.outerHTML.slice(0, 80)} ${part ?? ''}`
        if (animationName !== 'none' && long(animationDuration)) found.push(`${animationName}: ${name}`)
        if (long(transitionDuration)) found.push(`${transitionDuration}: ${name}`)
      }
    for (const animation of document.getAnimations())
      if (Number(animation.effect?.getComputedTiming().activeDuration) > 1000 * longest)
        found.push(String(animation.id))
    return found
  })
}

/** Buttons and fields without a border, which forced colors would make invisible, because they remove backgrounds. */
async function edgeless(page: Page): Promise<string[]> {
  return page.evaluate(() =>
    [...document.querySelectorAll<HTMLElement>('button, .button, input:not([type=hidden]), select, textarea')]
      .filter((element) => {
        if (!element.checkVisibility() || element.closest('.sr-only') || element.clientWidth <= 1) return false
        const { textDecorationLine, appearance } = getComputedStyle(element)
        // Its own border, or that of the button group around it.
        const edge = [element, element.parentElement ?? element].some((one) => {
          const { borderTopStyle, borderTopWidth } = getComputedStyle(one)
          return borderTopStyle !== 'none' && Number.parseFloat(borderTopWidth) >= 1
        })
        return !edge && !textDecorationLine.includes('underline') && !['auto', 'radio', 'checkbox'].includes(appearance)
      })
      .map((element) => element.outerHTML.slice(0, 160)),
  )
}

/** Pressed buttons that look the same as unpressed ones. */
async function chosenAlike(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const grounds = (pressed: boolean) =>
      [...document.querySelectorAll(`[aria-pressed=${pressed}]`)].map((one) => getComputedStyle(one).backgroundColor)
    const others = new Set(grounds(false))
    return grounds(true).filter((ground) => others.has(ground))
  })
}

test('reduced motion stops all animation, and forced colors keep edges and focus visible', async ({ page }) => {
  const { slug } = await aMeeting('A meeting for everybody')
  for (const address of ['/', `/events/${slug}`, `/events/${slug}/board`]) {
    await page.emulateMedia({ reducedMotion: 'no-preference', forcedColors: 'none' })
    await page.goto(address)
    // Without this, the test would pass on a page that has no animation at all.
    expect.soft(await moving(page), address).not.toEqual([])
    await page.emulateMedia({ reducedMotion: 'reduce' })
    expect.soft(await moving(page), address).toEqual([])
    await page.emulateMedia({ forcedColors: 'active' })
    expect.soft(await edgeless(page), address).toEqual([])
    expect.soft(await chosenAlike(page), address).toEqual([])
    expect.soft(await focusFindings(page), address).toEqual([])
  }
})

test('a running timer moves nothing between its seconds, which would drain a phone', async ({ page }) => {
  await signInAs(page, 'organizer')
  const { id, slug } = await aMeeting('A meeting on battery')
  const topicId = newId()
  for (const command of [
    { id: topicId, type: 'propose', title: 'Who pays for the power?' },
    { id: newId(), type: 'set-phase', phase: 'discussing' },
    { id: newId(), type: 'start-topic', topicId },
  ])
    expect((await page.request.post(`/api/boards/${id}/commands`, { data: command })).status()).toBe(200)
  for (const address of [`/events/${slug}/board`, `/events/${slug}/board/screen`]) {
    await page.goto(address)
    const label = page.locator('.timer-label').first()
    await expect(page.locator('.connection.on')).toBeVisible()
    if (address.endsWith('/board')) await expect(page.getByRole('img', { name: /1 person is here/ })).toBeVisible()
    // What the page shows first may still move.
    await expect.poll(() => page.evaluate(() => document.getAnimations().length)).toBe(0)
    const moved = await label.evaluate(async (timer) => {
      const found = new Set<string>()
      // Three different values mean that a full second has passed.
      for (const shown = new Set(); shown.size < 3; shown.add(timer.textContent)) {
        for (const { effect } of document.getAnimations()) found.add((effect as KeyframeEffect).target?.outerHTML ?? '')
        await new Promise(requestAnimationFrame)
      }
      return [...found]
    })
    expect(moved, address).toEqual([])
  }
})
