'use client'

import { Volume2, VolumeX } from 'lucide'
import type { ReactNode } from 'react'
import { playAlerts, setAlertEnabled } from '#components/board/live/alerts.ts'
import { useAlertEnabled } from '#components/board/live/use-alert-enabled.ts'
import { Button } from '#components/ui/button.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { t } from '#lib/translation/t'

/** Turns the timer's sound on or off. The tap also unlocks audio, which browsers allow only after a user gesture. */
export function SoundButton(): ReactNode {
  const on = useAlertEnabled('sound')
  if (on === null) return null
  const toggle = async (): Promise<void> => {
    if ((await setAlertEnabled('sound', !on)) && !on) playAlerts('minute', '')
  }
  return (
    <Button
      size="small"
      variant="quiet"
      className="sound-button"
      aria-label={on ? t('Turn off sound') : undefined}
      onClick={() => void toggle()}
    >
      <Icon of={on ? Volume2 : VolumeX} />
      {on ? null : t('Turn on sound')}
    </Button>
  )
}
