'use client'

import { Monitor, Moon, Sun } from 'lucide'
import { useRouter } from 'next/navigation'
import { type ReactNode, type SubmitEvent, useState } from 'react'
import { Icon } from '#components/ui/icon.tsx'
import { TooltipArea } from '#components/ui/tooltip-area.tsx'
import { perLanguage } from '#lib/language'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

export type ThemeName = 'light' | 'dark' | 'system'

const choices = perLanguage(
  () =>
    [
      { theme: 'light', label: t('Light colors'), icon: Sun },
      { theme: 'dark', label: t('Dark colors'), icon: Moon },
      { theme: 'system', label: t('Match my device'), icon: Monitor },
    ] as const,
)

/** The switch between the light, dark and system theme. Without JavaScript, it works by reloading the page. */
export function ThemeSwitch({ theme }: { theme: ThemeName }): ReactNode {
  const [chosen, setChosen] = useState(theme)
  const router = useRouter()
  const choose = async (event: SubmitEvent<HTMLFormElement>): Promise<void> => {
    const form = event.currentTarget
    const button = event.nativeEvent.submitter as HTMLButtonElement
    event.preventDefault()
    const next = button.value as ThemeName
    setChosen(next)
    applyTheme(next)
    const sent = await fetch(form.action, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ theme: next }),
    }).catch(() => null)
    // Refresh to update the browser’s toolbar color, which is set in the page’s `<head>`. If saving failed, the chosen
    // theme lasts only until the next page load.
    if (sent?.ok) router.refresh()
  }
  return (
    <TooltipArea>
      <form
        action={paths.api.theme()}
        method="post"
        onSubmit={choose}
        aria-label={t('Colors')}
        className="theme-switch"
      >
        {choices().map(({ theme: value, label, icon }) => (
          <button key={value} type="submit" name="theme" value={value} aria-pressed={chosen === value} data-tip={label}>
            <Icon of={icon} size={18} />
            <span className="sr-only">{label}</span>
          </button>
        ))}
      </form>
    </TooltipArea>
  )
}

function applyTheme(theme: ThemeName): void {
  if (theme === 'system') delete document.documentElement.dataset.theme
  else document.documentElement.dataset.theme = theme
}
