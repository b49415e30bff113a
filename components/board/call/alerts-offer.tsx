'use client'

import { type ReactNode, useState } from 'react'
import { hasBackgroundAlerts, isAlertSupported, playAlerts, setAlertEnabled } from '#components/board/live/alerts.ts'
import { Button } from '#components/ui/button.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { useHydrated } from '#components/ui/use-hydrated.ts'

const storageKey = 'quorum board alerts offered'

/** True also if the browser stores nothing, since it could not remember the alerts either. */
function wasAnswered(): boolean {
  try {
    return localStorage.getItem(storageKey) !== null || hasBackgroundAlerts()
  } catch {
    return true
  }
}

/** Offers sound and notifications to someone whose board will be behind a call. Each browser is asked once. */
export function AlertsOffer(): ReactNode {
  const hydrated = useHydrated()
  const [answer, setAnswer] = useState<'no' | 'on' | 'sound-only' | null>(null)

  function remember(given: NonNullable<typeof answer>): void {
    setAnswer(given)
    localStorage.setItem(storageKey, given)
  }

  async function turnOn(): Promise<void> {
    // Both start in the click, because browsers allow sound and the permission prompt only after a user gesture.
    const sound = setAlertEnabled('sound', true)
    const notifications = isAlertSupported('notification') && setAlertEnabled('notification', true)
    if (await sound) playAlerts('minute', '')
    remember((await notifications) ? 'on' : 'sound-only')
  }

  if (answer === 'on' || answer === 'sound-only')
    return (
      <p role="status" className="fact text-muted">
        {answer === 'on' ? 'Sound and notifications are on.' : 'Sound is on. Your browser didn’t allow notifications.'}
      </p>
    )
  if (answer || !hydrated || wasAnswered()) return null
  return (
    <Notice silent title="Don’t miss a vote or your turn.">
      <p>The board can alert you while you’re looking at the call.</p>
      <p className="mt-2 flex flex-wrap gap-2">
        <Button size="small" variant="secondary" onClick={() => void turnOn()}>
          Turn on sound and notifications
        </Button>
        <Button size="small" variant="quiet" onClick={() => remember('no')}>
          No thanks
        </Button>
      </p>
    </Notice>
  )
}
