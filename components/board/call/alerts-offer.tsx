'use client'

import { type ReactNode, useId, useState } from 'react'
import { hasBackgroundAlerts, isAlertSupported, playAlerts, setAlertEnabled } from '#components/board/live/alerts.ts'
import { Button } from '#components/ui/button.tsx'
import { cx } from '#components/ui/cx.ts'
import { useHydrated } from '#components/ui/use-hydrated.ts'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'

// Not translated: a key.
const storageKey = 'quorum board alerts offered'

const texts = perLanguage(() => ({
  asked: t('Don’t miss a vote or your turn.'),
  on: t('Sound and notifications are on.'),
  'sound-only': t('Sound is on. Your browser didn’t allow notifications.'),
}))

/** Whether the offer was answered in this browser. Also true if storage is blocked, as alerts can't be saved then. */
function wasAnswered(): boolean {
  try {
    return localStorage.getItem(storageKey) !== null || hasBackgroundAlerts()
  } catch {
    return true
  }
}

/** Offers sound and notifications to someone whose board will be behind a call. Each browser is asked once. */
export function AlertsOffer({ className }: { className?: string }): ReactNode {
  const hydrated = useHydrated()
  const id = useId()
  const [answer, setAnswer] = useState<'closed' | 'on' | 'sound-only' | null>(null)

  function remember(given: NonNullable<typeof answer>): void {
    setAnswer(given)
    localStorage.setItem(storageKey, given)
  }

  async function turnOn(): Promise<void> {
    // Start both before any `await`: browsers allow sound and the permission prompt only during a user gesture.
    const sound = setAlertEnabled('sound', true)
    const notifications = isAlertSupported('notification') && setAlertEnabled('notification', true)
    if (await sound) playAlerts('minute', '')
    remember((await notifications) ? 'on' : 'sound-only')
  }

  if (answer === 'closed' || (!answer && (!hydrated || wasAnswered()))) return null
  return (
    <div className={cx('flex flex-wrap items-center gap-x-3 gap-y-1', className)}>
      <p id={id}>{texts()[answer ?? 'asked']}</p>
      {/* The same button stays after the answer, so that it keeps the focus and screen readers read the result. */}
      <Button
        size="small"
        variant="secondary"
        aria-describedby={id}
        onClick={() => (answer ? remember('closed') : void turnOn())}
      >
        {answer ? t('OK') : t('Turn on sound and notifications')}
      </Button>
      {answer ? null : (
        <Button size="small" variant="quiet" onClick={() => remember('closed')}>
          {t('No thanks')}
        </Button>
      )}
    </div>
  )
}
