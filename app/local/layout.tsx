export { CurrentSiteShell as default } from '#app/current-site-shell.tsx'
