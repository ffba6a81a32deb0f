package sim

func (w *World) addCommandClients() {}
